package io.quiesce.web.export;

/**
 * Describes a file of a bug report, so that a copy can be verified against the record.
 *
 * @param report the number of the report in the run
 * @param masked whether names and addresses are masked in the file
 * @param path the download path, relative to the base URL of Quiesce
 * @param sha256 the file's hash, in hexadecimal
 */
record ReportFile(int report, boolean masked, String name, String path, long bytes, String sha256) {}
