/** The content of the front page: each cluster's state, and what has waited longest. */
@NullMarked
package io.quiesce.web.overview;

import org.jspecify.annotations.NullMarked;
