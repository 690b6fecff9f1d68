/** The open questions of a run, and their answers, for the pages and for the API. */
@NullMarked
package io.quiesce.web.answering;

import org.jspecify.annotations.NullMarked;
