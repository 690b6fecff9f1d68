/**
 * What a user task asks, who may answer it, and whether an answer is valid. It claims and completes tasks for our
 * pages and for Tasklist alike, and records the decision.
 */
@NullMarked
package io.quiesce.runbooks.questions;

import org.jspecify.annotations.NullMarked;
