/**
 * The rules that every deployment has to keep. Most look at one element or file; {@code SafetyRules} looks at whole
 * paths.
 *
 * <p>A rule is a pure function. It compares the files of a deployment with the catalogue of steps and with the
 * inventory, and returns each {@code Violation} with a remedy. {@code docs/reference/rules.md} has a row for each
 * {@code Rule}. The package knows {@code inventory}, command lines, the catalogue in {@code execution}, and the engine's parsers of
 * diagrams, expressions and times.
 *
 * <ul>
 *   <li>A refusal has to be right, so no rule guesses. {@code VariableRules} asks whether something sets a
 *       variable, and not when: parallel branches and loops have no fixed order.
 *   <li>{@code SafetyRules} follows every path, phases included, and asks at each step what was done before. Each
 *       step says in its description what it relies on. Each choice at a user task starts a path of its own.
 *   <li>If a condition is known only at run time, both paths are checked. The consequences of another rule's violation
 *       are not reported again.
 *   <li>The diagram has to show what ends a wait. So {@code WaitRules} accepts a loop that goes on only while a step
 *       asks for it. A loop that goes on by default needs a limit beside it.
 *   <li>Camunda Modeler waits five seconds for the answer to a deployment. {@code RunbookRulesBench} holds the
 *       check of one runbook below 300 ms, and {@code WorkBudget} ends the check of any deployment.
 * </ul>
 */
@NullMarked
package io.quiesce.runbooks.rules;

import org.jspecify.annotations.NullMarked;
