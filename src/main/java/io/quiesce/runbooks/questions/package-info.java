/** What a user task asks, who may answer it, and whether an answer is valid. It records the decision. */
@NullMarked
package io.quiesce.runbooks.questions;

import org.jspecify.annotations.NullMarked;
