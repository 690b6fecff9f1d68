/**
 * Looks at a whole cluster, for its status runbook and for the final check. The final check takes a snapshot with each
 * plan, and another when the run reaches an end that counts as done. No diagram draws it. A stack in Java adds its
 * part through {@code StackSnapshots}.
 */
@NullMarked
package io.quiesce.steps.finalcheck;

import org.jspecify.annotations.NullMarked;
