package io.quiesce.automation.notifications;

import java.time.Instant;

/**
 * The notifications about one subject, such as a question or an incident: the first message, the reminders and the
 * all-clear.
 *
 * @param subject the id of the task, the incident, the stuck clean-up or the run, or a key chosen by the caller
 * @param timesTold how often people were notified
 */
record NotificationThread(long no, String run, NotificationKind kind, String subject, Instant since, int timesTold) {}
