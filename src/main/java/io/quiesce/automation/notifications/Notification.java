package io.quiesce.automation.notifications;

import static io.quiesce.automation.notifications.NotificationKind.QUESTION;
import static io.quiesce.automation.notifications.NotificationStage.FIRST;
import static io.quiesce.automation.notifications.NotificationStage.OVER;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;
import java.util.List;

/**
 * The content of a message, the same for all groups and for mail and webhook. Users, diagrams and hosts supply its
 * texts.
 *
 * @param run the id of the run; empty if the notification belongs to no run
 * @param subject the key of the notification thread, such as the id of the task, the incident or the run
 * @param node the node that the run is about; empty if it is about the whole cluster
 * @param what the name of the question or step, how the run ended, or the headline of any other notification
 * @param question the question in one sentence; empty if there is none, or if it is missing in the stored
 *     notification
 * @param detail further text; may be empty
 * @param mayAnswer the groups and people who can answer or help
 * @param takenBy who has claimed the question; empty if it is unclaimed
 * @param since when the thread began, or when the run ended
 * @param at when this notification was created
 * @param link the URL of the question or the run; empty if {@code quiesce.address} is not set
 * @param startedBy who started the run; empty if the notification leaves that out
 * @param reason why the person started the run; empty if the notification leaves that out
 */
record Notification(
        NotificationKind kind,
        NotificationStage stage,
        String run,
        String subject,
        String cluster,
        String node,
        String runbook,
        String what,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String question,
        String detail,
        List<String> mayAnswer,
        String takenBy,
        Instant since,
        Instant at,
        String link,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String startedBy,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String reason) {

    private static final int MAX_LENGTH = 1000;

    public Notification {
        mayAnswer = List.copyOf(mayAnswer);
        what = NotificationText.cut(what, MAX_LENGTH);
        question = NotificationText.cut(question, MAX_LENGTH);
        detail = NotificationText.cut(detail, MAX_LENGTH);
        reason = NotificationText.cut(reason, MAX_LENGTH);
    }

    /** Creates a question that belongs to no run. */
    public static Notification standaloneQuestion(
            String key, String cluster, String question, String detail, List<String> groups, Instant now, String link) {
        return new Notification(
                QUESTION, FIRST, "", key, cluster, "", "", question, question, detail, groups, "", now, now, link, "",
                "");
    }

    /** Creates a notification that needs no answer, and names no node or runbook. */
    public static Notification announcement(
            NotificationKind kind,
            String run,
            String key,
            String cluster,
            String what,
            String detail,
            Instant now,
            String link) {
        return new Notification(
                kind, FIRST, run, key, cluster, "", "", what, "", detail, List.of(), "", now, now, link, "", "");
    }

    /** Returns a copy that continues an earlier notification, which had this subject and start. */
    public Notification following(String firstSubject, Instant firstSince, NotificationStage next) {
        return new Notification(
                kind,
                next,
                run,
                firstSubject,
                cluster,
                node,
                runbook,
                what,
                question,
                detail,
                mayAnswer,
                takenBy,
                firstSince,
                at,
                link,
                startedBy,
                reason);
    }

    /** Returns a copy that closes the notification thread. */
    public Notification allClear(String how, Instant now) {
        return new Notification(
                kind, OVER, run, subject, cluster, node, runbook, what, question, how, List.of(), "", since, now, link,
                startedBy, reason);
    }
}
