/**
 * The stored plan of a run: one {@link io.quiesce.run.plan.PlanDocument} with one fingerprint, and the view of it that
 * people read. The view is stored with the plan, because an editor controls process variables and forms.
 *
 * <p>Making a plan is the work of {@code steps.planning}, and enforcing it that of {@code run.gate}.
 *
 * <p>The fingerprint covers codes and values, so rewording a finding or a page never asks for a new approval.
 * {@code FrozenPlansIT} checks that the last release's plans keep theirs. A release that changes them must let
 * {@code OutdatedRuns} end the active runs.
 */
@NullMarked
package io.quiesce.run.plan;

import org.jspecify.annotations.NullMarked;
