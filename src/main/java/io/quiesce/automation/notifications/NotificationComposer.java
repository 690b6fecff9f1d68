package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.NotificationThreadRows.StuckCause;
import io.quiesce.automation.notifications.NotificationThreadRows.UnansweredTask;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.run.lock.ClusterRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Writes the notification about a question, a stuck step or the end of a run, and decides which groups get it. */
@Component
record NotificationComposer(
        NotificationThreadRows rows,
        NotificationRows notifications,
        Receivers receivers,
        RunWordings runs,
        HomeAddress home,
        ClusterRules rules) {

    /** Gets questions without candidate groups. Also gets stuck steps, which only operators and admins can retry. */
    private static final String OPERATOR = "operator";

    /** A notification, and the groups that it is for. */
    record AddressedNotification(Notification notification, Set<String> groups) {}

    /** Returns empty if the run is no longer stored, or if the question was just answered. */
    Optional<AddressedNotification> compose(NotificationThread thread, Instant now) {
        RunWording run = runs.describeRun(thread.run()).orElse(null);
        if (run == null) {
            return Optional.empty();
        }
        return switch (thread.kind()) {
            case QUESTION -> rows.findQuestion(thread.subject()).map(question -> question(thread, run, question, now));
            case STUCK -> rows.findStuckCause(thread.subject()).map(cause -> stuck(thread, run, cause, now));
            case END -> Optional.of(end(thread, run, now));
            case ALARM, MESSAGE, TEST -> Optional.empty();
        };
    }

    private AddressedNotification question(
            NotificationThread thread, RunWording run, UnansweredTask question, Instant now) {
        List<String> groups = rows.candidateGroups(thread.subject());
        List<String> ofCluster = rules.find(run.cluster()).groupsOf(ClusterRight.ANSWER);
        List<String> mayAnswer = new ArrayList<>(ofCluster.isEmpty() ? groups : ofCluster);
        mayAnswer.addAll(rows.candidatePeople(thread.subject()));
        NotificationQuestion asked = runs.question(thread.subject(), question.name(), run.cluster());
        Notification notification = toNotification(
                thread, run, question.name(), asked.sentence(), asked.detail(), mayAnswer, question.takenBy(), now);
        List<String> roles = groups.isEmpty() ? List.of(OPERATOR) : groups;
        return new AddressedNotification(notification, withDeputies(thread, receivers.toAsk(ofCluster, roles)));
    }

    private AddressedNotification stuck(NotificationThread thread, RunWording run, StuckCause cause, Instant now) {
        String step = cause.diagram()
                .map(diagram -> runs.step(diagram, cause.activity()))
                .orElse(cause.activity());
        List<String> ofCluster = rules.find(run.cluster()).groupsOf(ClusterRight.ABORT);
        List<String> mayRetry = ofCluster.isEmpty() ? List.of(OPERATOR) : ofCluster;
        Notification notification = toNotification(thread, run, step, "", cause.problem(), mayRetry, "", now);
        return new AddressedNotification(
                notification, withDeputies(thread, receivers.toAsk(ofCluster, List.of(OPERATOR))));
    }

    /** The end of a run goes to the operators and to every group that was sent a notification about the run. */
    private AddressedNotification end(NotificationThread thread, RunWording run, Instant now) {
        Set<String> groups = notifications.findNotifiedGroups(thread.run());
        groups.add(OPERATOR);
        return new AddressedNotification(toNotification(thread, run, run.ending(), "", "", List.of(), "", now), groups);
    }

    private Set<String> withDeputies(NotificationThread thread, List<String> groups) {
        Set<String> told = new TreeSet<>(groups);
        if (Reminders.reachDeputies(thread.timesTold())) {
            told.addAll(receivers.deputies(groups));
        }
        return told;
    }

    private Notification toNotification(
            NotificationThread thread,
            RunWording run,
            String what,
            String question,
            String detail,
            List<String> mayAnswer,
            String takenBy,
            Instant now) {
        String link = thread.kind() == NotificationKind.QUESTION
                ? home.questionUrl(thread.run(), thread.subject())
                : home.runUrl(thread.run());
        return new Notification(
                thread.kind(),
                thread.timesTold() == 0 ? NotificationStage.FIRST : NotificationStage.AGAIN,
                thread.run(),
                thread.subject(),
                run.cluster(),
                run.node(),
                run.runbook(),
                what,
                question,
                detail,
                mayAnswer,
                takenBy,
                thread.since(),
                now,
                link,
                "",
                "");
    }
}
