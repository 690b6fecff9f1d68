/**
 * The state of each cluster and what to start next on it, for the front page, the cluster's page and the API. The
 * front page adds what has waited longest.
 */
@NullMarked
package io.quiesce.web.overview;

import org.jspecify.annotations.NullMarked;
