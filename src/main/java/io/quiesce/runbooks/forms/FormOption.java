package io.quiesce.runbooks.forms;

/** One of the values that a field offers. */
public record FormOption(String value, String label) {}
