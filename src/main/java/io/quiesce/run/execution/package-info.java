/**
 * Steps in flight, and the engines that share them. A service task that talks to hosts is a wait state of Camunda, and
 * its work is a row in a table.
 *
 * <p>Each engine has a name and a heartbeat, and stores its times in UTC.
 *
 * <p>The row is written in Camunda's own transaction. A thread of this package does the work outside of any
 * transaction, and keeps the outcome in the row. Another transaction moves the token.
 *
 * <p>Steps use the package {@code run.step} instead of this one.
 *
 * <ul>
 *   <li>A step is not a {@code JavaDelegate}. A delegate holds a transaction, a thread and the lock of its job while a
 *       host works. If the lock runs out or the commit fails, Camunda runs the delegate again, with all its commands.
 *   <li>A task that talks to no host, such as <i>Lock cluster</i>, is a plain delegate.
 *   <li>After a crash the step runs again and probes before it changes anything. Its jobs have the same ids as before,
 *       so no host starts them twice.
 *   <li>An engine that is silent for too long loses its steps to others, although it may still live. This is safe,
 *       because {@code transcript} refuses to record its commands, and unrecorded commands are never sent.
 *   <li>One gap is left. A virtual machine can be paused as a whole, with its clock, just before its engine sends a
 *       change. After the pause the engine sends the change, even if another engine has finished the step.
 *   <li>A run goes on with the diagram that it was started with. A release that changes its steps, variables or
 *       fingerprint ends it instead; see {@code OutdatedRuns}.
 * </ul>
 */
@NullMarked
package io.quiesce.run.execution;

import org.jspecify.annotations.NullMarked;
