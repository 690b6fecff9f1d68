/** Filters and searches the list of runs. */
@NullMarked
package io.quiesce.web.search;

import org.jspecify.annotations.NullMarked;
