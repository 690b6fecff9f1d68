package io.quiesce.runs;

import io.quiesce.plan.Debt;
import io.quiesce.runs.LiveRun.Drain;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.Kind;
import io.quiesce.runs.LiveRun.OpenTask;
import io.quiesce.runs.LiveRun.Span;
import io.quiesce.runs.LiveRun.State;
import io.quiesce.runs.SearchChoices.End;
import io.quiesce.runs.SearchChoices.Ends;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The summary at the top of a run's page: the status, the current or last activity, and the advice. Pure.
 *
 * @param word the label of the status icon
 * @param next the runbook to offer next; null if there is none
 */
record Answer(Tone tone, String word, String sentence, String todo, @Nullable Next next) {

    private static final int MOST_NAMED = 5;

    /** Drain units whose amount is not shown. They are not items that are worked off one by one. */
    private static final Set<String> NOT_COUNTED = Set.of("reasons", "doubts");

    /**
     * A runbook that can be started now.
     *
     * @param purpose what it does, in one sentence; empty if its diagram says nothing
     */
    record Next(String key, String name, String purpose) {}

    private Answer(Tone tone, String sentence, String todo) {
        this(tone, tone.word(), sentence, todo, null);
    }

    /**
     * Summarizes a run at one moment.
     *
     * @param tasks the questions that wait for a person
     * @param broken whether the run has an incident
     * @param drain the latest drain; null before the first
     * @param spans the timeline of the run
     * @param ends the end events of all runbooks
     */
    static Answer of(
            Facts run,
            List<OpenTask> tasks,
            boolean broken,
            @Nullable Drain drain,
            List<Span> spans,
            Ends ends,
            Instant now) {
        if (!run.goesOn()) {
            return ofEnded(run, ends);
        }
        if (broken) {
            return new Answer(
                    Tone.bad,
                    run.place() + ": a step broke, and the run does not go on by itself.",
                    "Read below what broke. Mend the cause, then choose Try again.");
        }
        if (!tasks.isEmpty()) {
            return new Answer(
                    Tone.waits,
                    "%s: %s waits for an answer.%s"
                            .formatted(run.place(), tasks.get(0).name(), drainProgress(drain, spans, now)),
                    "Answer below. The run stands still until somebody does.");
        }
        return new Answer(
                Tone.work,
                "%s: %s.%s".formatted(run.place(), currentActivity(run, spans), drainProgress(drain, spans, now)),
                "Nothing. People are asked when the run needs one.");
    }

    /** Returns a copy that offers no next runbook, for a run that later runs have superseded. */
    Answer longAgo() {
        return next == null ? this : new Answer(tone, word, sentence, "Nothing. Other runs came after this one.", null);
    }

    Answer followedBy(Next other) {
        return new Answer(tone, word, sentence, todo, other);
    }

    /** Adds that a step waits for a free worker. Changes nothing if the run needs a person. */
    Answer waitingForTurn() {
        String turn = " A step waits for its turn, because Quiesce already does as many as its settings allow.";
        return tone == Tone.work ? new Answer(tone, word, sentence + turn, todo, next) : this;
    }

    /** Replaces the advice with the reason for the outcome. */
    Answer because(String reason) {
        return new Answer(tone, word, sentence, reason, next);
    }

    private static Answer ofEnded(Facts run, Ends ends) {
        Tone tone = tone(run, ends.of(run));
        Next next = ends.next(run).orElse(null);
        String sentence = "%s: %s.".formatted(run.place(), Objects.requireNonNullElse(run.ending(), "ended"));
        String todo =
                switch (tone) {
                    case remarks -> debtAdvice(run.owed());
                    case bad -> "Read the decisions and notes below for the reason.";
                    default ->
                        next == null ? "Nothing." : "When your work is done, choose \"%s\".".formatted(next.name());
                };
        return new Answer(tone, tone.word(), sentence, todo, next);
    }

    private static String debtAdvice(List<Debt> owed) {
        String things = owed.stream()
                .flatMap(debt -> debt.things().stream())
                .distinct()
                .limit(MOST_NAMED)
                .collect(Collectors.joining("; "));
        return things.isEmpty() ? "Read the notes below for what is left to do." : "Look after %s.".formatted(things);
    }

    /** Returns the status of an ended run. A debt lowers a good end to {@link Tone#remarks}. */
    static Tone tone(Facts run, Optional<End> end) {
        if (run.state() == State.deleted || run.outcome() == null) {
            return Tone.bad;
        }
        Tone tone = end.flatMap(End::tone).orElse(Tone.over);
        return tone == Tone.good && !run.owed().isEmpty() ? Tone.remarks : tone;
    }

    /** Returns the name of the latest active phase, or else of the latest active step, or else of the runbook. */
    private static String currentActivity(Facts run, List<Span> spans) {
        List<Span> active = spans.stream().filter(span -> span.ended() == null).toList();
        return active.stream()
                .filter(span -> span.kind() == Kind.phase)
                .reduce((first, last) -> last)
                .or(() -> active.stream().reduce((first, last) -> last))
                .map(Span::name)
                .orElse(run.runbook().name());
    }

    /** Describes the progress of the current drain. Ignores a drain that an earlier phase left unfinished. */
    private static String drainProgress(@Nullable Drain drain, List<Span> spans, Instant now) {
        return drain == null || drain.left() == 0 || NOT_COUNTED.contains(drain.unit()) || !drain.isAtWork(spans)
                ? ""
                : " %s.".formatted(drain.progressSentence(now));
    }
}
