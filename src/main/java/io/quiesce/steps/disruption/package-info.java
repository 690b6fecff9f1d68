/**
 * Decides whether a cluster can spare nodes right now. It uses the probes of a stack written in Java, the stack's
 * {@code may-stop} script, or the default rule for plain hosts.
 *
 * <p>{@code LiveMayStop} answers for the steps and for the pre-flight checks alike, and the plan keeps what the
 * approver accepted. {@code Outages} reads from the diagram which nodes go together. If a refusal stays and the
 * diagram catches {@code NodeNotSpared}, {@code NodeReturn} decides whether the step raises that error instead of
 * {@code StepFailed}.
 */
@NullMarked
package io.quiesce.steps.disruption;

import org.jspecify.annotations.NullMarked;
