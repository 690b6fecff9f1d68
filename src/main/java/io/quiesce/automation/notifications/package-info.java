/**
 * Tells people by mail and by webhook that a run needs them, is stuck, or has ended. It words each notification,
 * decides who gets it, and sends it.
 *
 * <p>It gets the names of runs through {@link io.quiesce.automation.notifications.RunWordings}, so that
 * notifications and pages use the same words.
 *
 * <ul>
 *   <li>{@link NotificationThreads} polls the engine's tables for open questions and incidents. No transaction of the engine waits
 *       for a notification, and questions from before an upgrade are found too.
 *   <li>The end of a run leaves no row in those tables. {@link EndedRuns} records it in the engine's transaction.
 *   <li>Each message is stored as a row before it is sent, and survives a restart.
 *   <li>An engine claims a row before it sends the message. If the engine dies then, the outcome is unknown. The same
 *       engine sends the message again at its next start, or another engine does after five minutes. A crash can
 *       therefore duplicate a notification, but not lose it.
 *   <li>The address of a webhook is a secret. It appears in no text that this package writes.
 * </ul>
 */
@NullMarked
package io.quiesce.automation.notifications;

import org.jspecify.annotations.NullMarked;
