/**
 * The stored plan of a run: one {@link io.quiesce.run.plan.PlanDocument} with one fingerprint, and the view of it that
 * people read. The view is stored with the plan, because an editor controls process variables and forms.
 *
 * <p>Making a plan is the work of {@code steps.planning}, and enforcing it that of {@code run.gate}.
 */
@NullMarked
package io.quiesce.run.plan;

import org.jspecify.annotations.NullMarked;
