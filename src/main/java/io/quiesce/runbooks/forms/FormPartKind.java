package io.quiesce.runbooks.forms;

/** Paragraphs of text, a table, what a host has printed, what the person should do, or the situation of the cluster. */
public enum FormPartKind {
    text,
    table,
    output,
    advice,
    situation
}
