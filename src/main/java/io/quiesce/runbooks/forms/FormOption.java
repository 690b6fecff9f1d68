package io.quiesce.runbooks.forms;

public record FormOption(String value, String label) {}
