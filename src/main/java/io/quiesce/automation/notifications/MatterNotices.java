package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.MatterRows.StuckCause;
import io.quiesce.automation.notifications.MatterRows.UnansweredTask;
import io.quiesce.automation.notifications.channels.HomeAddress;
import io.quiesce.automation.notifications.channels.Receivers;
import io.quiesce.automation.notifications.message.Notice;
import io.quiesce.automation.notifications.message.NoticeKind;
import io.quiesce.automation.notifications.message.NoticeQuestion;
import io.quiesce.automation.notifications.message.NoticeStage;
import io.quiesce.automation.notifications.message.RunWording;
import io.quiesce.automation.notifications.message.RunWordings;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.run.approval.ClusterRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Writes the notification about a question, a stuck step or the end of a run, and decides which groups get it. */
@Component
final class MatterNotices {

    /** Gets questions without candidate groups. Also gets stuck steps, which only operators and admins can retry. */
    private static final String OPERATOR = "operator";

    private final MatterRows rows;
    private final NoticeRows notices;
    private final Receivers receivers;
    private final RunWordings runs;
    private final HomeAddress home;
    private final ClusterRules rules;

    MatterNotices(
            MatterRows rows,
            NoticeRows notices,
            Receivers receivers,
            RunWordings runs,
            HomeAddress home,
            ClusterRules rules) {
        this.rows = rows;
        this.notices = notices;
        this.receivers = receivers;
        this.runs = runs;
        this.home = home;
        this.rules = rules;
    }

    /** A notification, and the groups that it is for. */
    record Addressed(Notice notice, Set<String> groups) {}

    /** Returns empty if the run is no longer stored, or if the question was just answered. */
    Optional<Addressed> about(Matter matter, Instant now) {
        RunWording run = runs.of(matter.run()).orElse(null);
        if (run == null) {
            return Optional.empty();
        }
        return switch (matter.kind()) {
            case QUESTION -> rows.question(matter.subject()).map(question -> question(matter, run, question, now));
            case STUCK -> rows.stuckCause(matter.subject()).map(cause -> stuck(matter, run, cause, now));
            case END -> Optional.of(end(matter, run, now));
            case ALARM, MESSAGE, TEST -> Optional.empty();
        };
    }

    private Addressed question(Matter matter, RunWording run, UnansweredTask question, Instant now) {
        List<String> groups = rows.candidateGroups(matter.subject());
        List<String> ofCluster = rules.of(run.cluster()).groupsOf(ClusterRight.ANSWER);
        List<String> mayAnswer = new ArrayList<>(ofCluster.isEmpty() ? groups : ofCluster);
        mayAnswer.addAll(rows.candidatePeople(matter.subject()));
        NoticeQuestion asked = runs.question(matter.subject(), question.name(), run.cluster());
        Notice notice = notice(
                matter, run, question.name(), asked.sentence(), asked.detail(), mayAnswer, question.takenBy(), now);
        List<String> roles = groups.isEmpty() ? List.of(OPERATOR) : groups;
        return new Addressed(notice, withDeputies(matter, receivers.toAsk(ofCluster, roles)));
    }

    private Addressed stuck(Matter matter, RunWording run, StuckCause cause, Instant now) {
        String step = cause.diagram()
                .map(diagram -> runs.step(diagram, cause.activity()))
                .orElse(cause.activity());
        List<String> ofCluster = rules.of(run.cluster()).groupsOf(ClusterRight.ABORT);
        List<String> mayRetry = ofCluster.isEmpty() ? List.of(OPERATOR) : ofCluster;
        Notice notice = notice(matter, run, step, "", cause.problem(), mayRetry, "", now);
        return new Addressed(notice, withDeputies(matter, receivers.toAsk(ofCluster, List.of(OPERATOR))));
    }

    /** The end of a run goes to the operators and to every group that was sent a notification about the run. */
    private Addressed end(Matter matter, RunWording run, Instant now) {
        Set<String> groups = notices.toldGroups(matter.run());
        groups.add(OPERATOR);
        return new Addressed(notice(matter, run, run.ending(), "", "", List.of(), "", now), groups);
    }

    private Set<String> withDeputies(Matter matter, List<String> groups) {
        Set<String> told = new TreeSet<>(groups);
        if (Reminders.reachDeputies(matter.timesTold())) {
            told.addAll(receivers.deputies(groups));
        }
        return told;
    }

    private Notice notice(
            Matter matter,
            RunWording run,
            String what,
            String question,
            String detail,
            List<String> mayAnswer,
            String takenBy,
            Instant now) {
        String link = matter.kind() == NoticeKind.QUESTION
                ? home.ofQuestion(matter.run(), matter.subject())
                : home.ofRun(matter.run());
        return new Notice(
                matter.kind(),
                matter.timesTold() == 0 ? NoticeStage.FIRST : NoticeStage.AGAIN,
                matter.run(),
                matter.subject(),
                run.cluster(),
                run.node(),
                run.runbook(),
                what,
                question,
                detail,
                mayAnswer,
                takenBy,
                matter.since(),
                now,
                link,
                "",
                "");
    }
}
