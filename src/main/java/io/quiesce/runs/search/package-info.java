/** Filters and searches the list of runs. */
@NullMarked
package io.quiesce.runs.search;

import org.jspecify.annotations.NullMarked;
