package io.quiesce.notices;

import io.quiesce.notices.KnownRuns.KnownQuestion;
import io.quiesce.notices.KnownRuns.KnownRun;
import io.quiesce.notices.MatterRows.Matter;
import io.quiesce.notices.MatterRows.Question;
import io.quiesce.notices.MatterRows.Trouble;
import io.quiesce.notices.Notice.Kind;
import io.quiesce.notices.Notice.Stage;
import io.quiesce.notices.Way.Means;
import io.quiesce.transcript.Transcript;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Decides which groups get which notice, and queues the messages. {@link Delivery} sends them. */
@Component
final class Matters {

    /** Gets questions without candidate groups. Also gets stuck steps, which only operators and admins can retry. */
    private static final String OPERATOR = "operator";

    private final MatterRows rows;
    private final NoticeRows notices;
    private final Receivers receivers;
    private final KnownRuns runs;
    private final HomeAddress home;
    private final Transcript transcript;
    private final NoticeSettings settings;
    private final TransactionTemplate transaction;
    private final Clock clock;

    Matters(
            MatterRows rows,
            NoticeRows notices,
            Receivers receivers,
            KnownRuns runs,
            HomeAddress home,
            Transcript transcript,
            NoticeSettings settings,
            PlatformTransactionManager transactions,
            Clock clock) {
        this.rows = rows;
        this.notices = notices;
        this.receivers = receivers;
        this.runs = runs;
        this.home = home;
        this.transcript = transcript;
        this.settings = settings;
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    /** A notice, and the groups that it is for. */
    private record Addressed(Notice notice, Set<String> groups) {}

    /** Records new matters, closes those that are over, and queues the notices that are due. */
    void look() {
        Instant now = Instant.now(clock);
        rows.find(now);
        rows.gone().forEach(matter -> transaction.executeWithoutResult(status -> close(matter, how(matter), now)));
        rows.due(now).forEach(matter -> {
            // Build the notice before the transaction, because an unreadable form would cause a rollback.
            // There is no notice if the run is no longer stored, or if the question was just answered.
            Optional<Addressed> addressed = runs.of(matter.run()).flatMap(run -> addressed(matter, run, now));
            transaction.executeWithoutResult(status -> tell(matter, addressed, now));
        });
    }

    private void tell(Matter matter, Optional<Addressed> news, Instant now) {
        Instant next = matter.kind() == Kind.END ? null : Reminders.next(matter.since(), now, settings.remindAfter());
        if (!rows.tell(matter, next)) {
            return;
        }
        notices.dropWaiting(matter);
        news.ifPresent(addressed -> {
            receivers.ways(addressed.groups()).forEach(way -> notices.insert(matter, way, addressed.notice()));
            if (matter.timesTold() == 0) {
                noteUntold(matter.run(), addressed);
            }
        });
    }

    private void noteUntold(String run, Addressed addressed) {
        if (addressed.notice().kind() != Kind.END) {
            Wording.untold(receivers.untold(addressed.groups()), addressed.notice())
                    .ifPresent(note -> transcript.note(run, note));
        }
    }

    private Optional<Addressed> addressed(Matter matter, KnownRun run, Instant now) {
        return switch (matter.kind()) {
            case QUESTION -> rows.question(matter.subject()).map(question -> question(matter, run, question, now));
            case STUCK -> rows.trouble(matter.subject()).map(trouble -> stuck(matter, run, trouble, now));
            case END -> Optional.of(end(matter, run, now));
            case ALARM, MESSAGE, TEST -> Optional.empty();
        };
    }

    private Addressed question(Matter matter, KnownRun run, Question question, Instant now) {
        List<String> groups = rows.candidates(matter.subject(), false);
        List<String> mayAnswer = new ArrayList<>(groups);
        mayAnswer.addAll(rows.candidates(matter.subject(), true));
        KnownQuestion asked = runs.question(matter.subject(), question.name(), run.cluster());
        Notice notice = notice(
                matter,
                run,
                question.name(),
                asked.sentence(),
                asked.detail(),
                mayAnswer,
                question.takenBy(),
                now,
                home.ofQuestion(matter.run(), matter.subject()));
        return new Addressed(notice, withDeputies(matter, groups.isEmpty() ? List.of(OPERATOR) : groups));
    }

    private Addressed stuck(Matter matter, KnownRun run, Trouble trouble, Instant now) {
        Notice notice = notice(
                matter,
                run,
                trouble.diagram().isEmpty() ? trouble.activity() : runs.step(trouble.diagram(), trouble.activity()),
                "",
                trouble.problem(),
                List.of(OPERATOR),
                "",
                now,
                home.ofRun(matter.run()));
        return new Addressed(notice, withDeputies(matter, List.of(OPERATOR)));
    }

    /** The end of a run goes to the operators and to every group that was sent a notice about the run. */
    private Addressed end(Matter matter, KnownRun run, Instant now) {
        Set<String> groups = notices.toldGroups(matter.run());
        groups.add(OPERATOR);
        return new Addressed(
                notice(matter, run, run.ending(), "", "", List.of(), "", now, home.ofRun(matter.run())), groups);
    }

    private Set<String> withDeputies(Matter matter, List<String> groups) {
        Set<String> told = new TreeSet<>(groups);
        if (Reminders.reachDeputies(matter.timesTold())) {
            told.addAll(receivers.deputies(groups));
        }
        return told;
    }

    private static Notice notice(
            Matter matter,
            KnownRun run,
            String what,
            String question,
            String detail,
            List<String> mayAnswer,
            String takenBy,
            Instant now,
            String link) {
        return new Notice(
                matter.kind(),
                matter.timesTold() == 0 ? Stage.FIRST : Stage.AGAIN,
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
                link);
    }

    /** Closes the matter and tells the webhooks that were called about it. Sends no mail. */
    void close(Matter matter, String how, Instant now) {
        if (!rows.close(matter, now)) {
            return;
        }
        notices.dropWaiting(matter);
        Set<String> called = notices.calledGroups(matter);
        notices.last(matter).map(last -> last.over(how, now)).ifPresent(over -> receivers.ways(called).stream()
                .filter(way -> way.means() == Means.WEBHOOK)
                .forEach(way -> notices.insert(matter, way, over)));
    }

    private String how(Matter matter) {
        return matter.kind() == Kind.QUESTION
                ? rows.answer(matter.subject()).orElse("The question has closed itself.")
                : "It goes on, or the run is over.";
    }
}
