package io.quiesce.runbooks.forms;

/** A value that the decision can have. The name is a word or two; the cost tells the consequences. */
public record FormChoice(String value, String name, String cost) {}
