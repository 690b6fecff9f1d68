package io.quiesce.runs;

/** The standard input of every command whose {@code input} has this SHA-256. */
record ExportedInput(String sha256, String text) {}
