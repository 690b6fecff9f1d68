/**
 * The service tasks and the drain that all stacks share.
 *
 * <p>Each service task is one small class: it reads its inputs, calls one operation and translates the outcome. Its
 * {@link io.quiesce.run.step.Run} has what most steps need, so it injects only what is its own. The class, the
 * bean and the label in the diagram have the same words. The package knows no stack: each stack provides a
 * {@code JavaStack} and a {@code StackSupport}.
 *
 * <p>What a step may trust:
 *
 * <ul>
 *   <li>A diagram or an administrator can write any process variable. So a step takes the cluster, the nodes, the
 *       plan and what was skipped from rows in the database. Only steps and decision rules write these rows.
 *   <li>A wrong value of the variable {@code cluster} changes nothing. A wrong value of {@code planHash} makes the next
 *       step refuse the plan.
 *   <li>A step takes a text, or a selection of nodes, from its own task alone.
 * </ul>
 *
 * <p>What an editor sees of a step:
 *
 * <ul>
 *   <li>{@link io.quiesce.run.step.Described} on the class defines it. {@code StepDescriptionsTest} compares that with
 *       the code. The test sees names and no conditions: a variable that a step sets in only one branch counts as set.
 *       It finds a name only as a literal, in {@code run.input("x")} or in {@code Outcome.done(Map.of("x", …))}.
 *   <li>The element templates and the reference pages are generated from the descriptions. They are checked in, because
 *       Camunda Modeler needs them beside the diagrams. A build only compares them: a build that wrote them would hide
 *       the difference.
 *   <li>What a template writes never changes without a new version. Otherwise the Modeler does not offer the update.
 *   <li>The Modeler hides the inputs of a task that has a template. So each value that an editor gives is a field of
 *       the template, even one that only hands a variable on, such as {@code ${group}}.
 *   <li>A variable that the run or an earlier step sets has no field. An empty field would write an empty input, and
 *       that input would hide the variable.
 * </ul>
 */
@NullMarked
package io.quiesce.steps;

import org.jspecify.annotations.NullMarked;
