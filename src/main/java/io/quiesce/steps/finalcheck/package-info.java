/**
 * Looks at a whole cluster, for its status runbook and for the final check. The final check takes a snapshot with each
 * plan, and another when the run reaches an end that counts as done. No diagram draws it. A stack in Java adds its
 * part through {@code StackSnapshots}.
 *
 * <p>A loss becomes an {@code OutstandingItem}, from which headlines, notifications and series take it. At each end
 * event, {@code EndCheck} also compares the end with the nodes, the stack's goal and the plan. It asks no host, and
 * relies on no rule for diagrams.
 */
@NullMarked
package io.quiesce.steps.finalcheck;

import org.jspecify.annotations.NullMarked;
