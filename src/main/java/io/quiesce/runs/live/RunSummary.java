package io.quiesce.runs.live;

import io.quiesce.plan.Debt;
import io.quiesce.runs.evidence.DrainChart;
import io.quiesce.runs.evidence.SpanKind;
import io.quiesce.runs.evidence.TimelineSpan;
import io.quiesce.runs.history.NextRunbook;
import io.quiesce.runs.history.OpenTask;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunbookEnds;
import io.quiesce.runs.history.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The summary at the top of a run's page: the status, the current or last activity, and the advice. Pure.
 *
 * @param word the label of the status icon
 * @param next the runbook to offer next; null if there is none
 */
public record RunSummary(Tone tone, String word, String sentence, String todo, @Nullable NextRunbook next) {

    private static final String BROKEN = "%s: a step broke, and the run does not go on by itself.";
    private static final String TRY_AGAIN = "Read below what broke. Mend the cause, then choose Try again.";
    private static final String ANSWER = "Answer below. The run stands still until somebody does.";
    private static final String LET_IT_WORK = "Nothing. People are asked when the run needs one.";

    private static final int MAX_NAMED = 5;

    /** Drain units whose amount is not shown. They are not items that are worked off one by one. */
    private static final Set<String> NOT_COUNTED = Set.of("reasons", "doubts");

    private RunSummary(Tone tone, String sentence, String todo) {
        this(tone, tone.label(), sentence, todo, null);
    }

    /**
     * Summarizes a run at one moment.
     *
     * @param broken whether the run has an incident
     * @param drain the latest drain; null before the first
     */
    static RunSummary of(
            RunFacts run,
            List<OpenTask> tasks,
            boolean broken,
            @Nullable DrainChart drain,
            List<TimelineSpan> spans,
            RunbookEnds ends,
            Instant now) {
        if (!run.isActive()) {
            return ofEnded(run, ends);
        }
        if (broken) {
            return new RunSummary(Tone.bad, BROKEN.formatted(run.place()), TRY_AGAIN);
        }
        String activity =
                tasks.isEmpty() ? currentActivity(run, spans) : tasks.get(0).name() + " waits for an answer";
        String sentence = "%s: %s.%s".formatted(run.place(), activity, drainProgress(drain, spans, now));
        return tasks.isEmpty()
                ? new RunSummary(Tone.work, sentence, LET_IT_WORK)
                : new RunSummary(Tone.waits, sentence, ANSWER);
    }

    /** Returns a copy that offers no next runbook, for a run that later runs have superseded. */
    RunSummary superseded() {
        return new RunSummary(tone, word, sentence, "Nothing. Other runs came after this one.", null);
    }

    RunSummary followedBy(NextRunbook other) {
        return new RunSummary(tone, word, sentence, todo, other);
    }

    /** Adds that a step waits for a free worker. Changes nothing if the run needs a person. */
    RunSummary waitingForTurn() {
        String turn = " A step waits for its turn, because Quiesce already does as many as its settings allow.";
        return tone == Tone.work ? new RunSummary(tone, word, sentence + turn, todo, next) : this;
    }

    /** Replaces the advice with the reason for the outcome. */
    RunSummary withReason(String reason) {
        return new RunSummary(tone, word, sentence, reason, next);
    }

    private static RunSummary ofEnded(RunFacts run, RunbookEnds ends) {
        Tone tone = run.tone(ends.of(run));
        NextRunbook next = ends.next(run).orElse(null);
        String sentence = "%s: %s.".formatted(run.place(), Objects.requireNonNullElse(run.ending(), "ended"));
        String todo =
                switch (tone) {
                    case remarks -> debtAdvice(run.owed());
                    case bad -> "Read the decisions and notes below for the reason.";
                    default ->
                        next == null ? "Nothing." : "When your work is done, choose \"%s\".".formatted(next.name());
                };
        return new RunSummary(tone, tone.label(), sentence, todo, next);
    }

    private static String debtAdvice(List<Debt> owed) {
        String things = owed.stream()
                .flatMap(debt -> debt.things().stream())
                .distinct()
                .limit(MAX_NAMED)
                .collect(Collectors.joining("; "));
        return things.isEmpty() ? "Read the notes below for what is left to do." : "Look after %s.".formatted(things);
    }

    /** Returns the name of the latest active phase, or else of the latest active step, or else of the runbook. */
    private static String currentActivity(RunFacts run, List<TimelineSpan> spans) {
        List<TimelineSpan> active =
                spans.stream().filter(span -> span.ended() == null).toList();
        List<TimelineSpan> phases =
                active.stream().filter(span -> span.kind() == SpanKind.phase).toList();
        List<TimelineSpan> named = phases.isEmpty() ? active : phases;
        return named.isEmpty()
                ? run.runbook().name()
                : named.get(named.size() - 1).name();
    }

    /** Describes the progress of the current drain. Ignores a drain that an earlier phase left unfinished. */
    private static String drainProgress(@Nullable DrainChart drain, List<TimelineSpan> spans, Instant now) {
        return drain == null || drain.left() == 0 || NOT_COUNTED.contains(drain.unit()) || !drain.isAtWork(spans)
                ? ""
                : " %s.".formatted(drain.progressSentence(now));
    }
}
