/** Writes the record of a run as JSON, HTML and ZIP, and the list of runs as CSV. */
@NullMarked
package io.quiesce.web.export;

import org.jspecify.annotations.NullMarked;
