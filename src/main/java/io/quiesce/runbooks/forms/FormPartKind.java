package io.quiesce.runbooks.forms;

/** Paragraphs of text, a table, or what a host has printed. */
public enum FormPartKind {
    text,
    table,
    output
}
