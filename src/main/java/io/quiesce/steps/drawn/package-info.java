/**
 * The steps that run an editor's commands: once, repeatedly in a wait, or as a check. Before the approval, the result
 * of a check becomes a finding of the plan. After it, the run continues only when the check passes.
 */
@NullMarked
package io.quiesce.steps.drawn;

import org.jspecify.annotations.NullMarked;
