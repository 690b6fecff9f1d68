package io.quiesce.runs.evidence;

/** The standard input of every command whose {@code input} has this SHA-256. */
public record ExportedInput(String sha256, String text) {}
