/**
 * Writes the record of a run as JSON, HTML and ZIP, its support bundle, and the list of runs as CSV. It asks no host
 * and sends nothing.
 */
@NullMarked
package io.quiesce.web.export;

import org.jspecify.annotations.NullMarked;
