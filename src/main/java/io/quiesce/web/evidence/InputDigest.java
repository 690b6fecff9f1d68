package io.quiesce.web.evidence;

/** The size and the hexadecimal SHA-256 of a command's standard input, or of its script. */
record InputDigest(long bytes, String sha256) {}
