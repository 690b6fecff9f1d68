/**
 * The current view of one run or series, its open questions and their answers, and the event stream that keeps its
 * page up to date.
 */
@NullMarked
package io.quiesce.web.live;

import org.jspecify.annotations.NullMarked;
