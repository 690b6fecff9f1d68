package io.quiesce.web.evidence;

/** The standard input or the script of every command whose {@code input} has this SHA-256. */
public record ExportedInput(String sha256, String text) {}
