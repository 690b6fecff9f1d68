/** Writes the record of a run as JSON, HTML and ZIP, and the list of runs as CSV. */
@NullMarked
package io.quiesce.runs.export;

import org.jspecify.annotations.NullMarked;
