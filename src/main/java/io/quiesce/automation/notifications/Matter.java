package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.message.NoticeKind;
import java.time.Instant;

/**
 * The notifications about one subject, such as a question or an incident: the first message, the reminders and the
 * all-clear.
 *
 * @param subject the id of the task, the incident, the piece of work or the run, or a key chosen by the caller
 * @param timesTold how often people were notified
 */
record Matter(long no, String run, NoticeKind kind, String subject, Instant since, int timesTold) {}
