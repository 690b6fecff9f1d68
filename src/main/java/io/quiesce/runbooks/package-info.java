/**
 * Deploys runbooks to the engine, and adds the behaviour that every diagram has without drawing it. It also starts and
 * ends the runs that hold no cluster lock: plan-only runs and status runs.
 *
 * <p>The package does the same for every diagram, so it knows no step. {@link RunbookParseListener} lists what it adds
 * to a diagram.
 *
 * <p>How people work with tasks, through any interface:
 *
 * <ul>
 *   <li>A person answers a task, claims it, gives it back, takes it over, or comments on it. {@code AnsweredTasks}
 *       refuses the rest.
 *   <li>A claim tells the others who is working on the task. It does not keep them from answering.
 *   <li>An answer may set only the fields that the task asks for, not the variables that steps write.
 *   <li>The second person of a forced change reads the first one's decision from the database, not from a variable.
 *   <li>{@code RefusalInterceptor} records every refused attempt, except reads, and gives the requester the reason.
 * </ul>
 *
 * <p>How {@code WatchedFolder} treats its folder:
 *
 * <ul>
 *   <li>Quiesce reads the folder every three seconds. The operating system does not report changes on a network
 *       mount.
 *   <li>Quiesce compares the contents of files, not their times. The clocks of two hosts differ, and a copy may keep
 *       the time of its original.
 *   <li>Quiesce waits until two consecutive polls agree, and then deals with the whole folder. Otherwise a diagram
 *       could be deployed with the shipped form, because its own form is still being copied.
 *   <li>Quiesce undeploys nothing when a file vanishes. A network mount that comes late looks like an empty folder.
 * </ul>
 *
 * <p>When a folder takes effect:
 *
 * <ul>
 *   <li>An engine deploys a runbook only when its own copy of the folder has changed. Two engines with different
 *       folders would otherwise override each other every three seconds.
 *   <li>A row in the database remembers the last deployment of each folder. The engine's own filter of duplicates
 *       does not see every deployment by Camunda Modeler, so a restart could undo one.
 *   <li>A changed inventory alone does not replace a version that a person deployed. That version keeps its old
 *       lists of clusters and nodes.
 * </ul>
 */
@NullMarked
package io.quiesce.runbooks;

import org.jspecify.annotations.NullMarked;
