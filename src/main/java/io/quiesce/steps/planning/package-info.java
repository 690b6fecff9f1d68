/** Stores a plan, checks its approval, and compares it with a fresh one. */
@NullMarked
package io.quiesce.steps.planning;

import org.jspecify.annotations.NullMarked;
