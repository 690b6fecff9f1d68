package io.quiesce.runbooks.forms;

/**
 * A value that the decision can have.
 *
 * @param name its label, in a word or two
 * @param cost the consequences of choosing it
 */
public record FormChoice(String value, String name, String cost) {}
