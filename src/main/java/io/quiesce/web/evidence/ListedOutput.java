package io.quiesce.web.evidence;

/**
 * The beginning of a command's output.
 *
 * @param bytes the size of the whole output
 * @param cut whether more than {@code text} is stored
 * @param sha256 the hexadecimal hash of the whole output, including parts not stored; empty if unknown
 */
record ListedOutput(String text, long bytes, boolean cut, String sha256) {}
