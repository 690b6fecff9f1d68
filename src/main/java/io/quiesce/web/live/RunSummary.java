package io.quiesce.web.live;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quiesce.core.api.FinalCheck;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.evidence.DrainChart;
import io.quiesce.web.evidence.SpanKind;
import io.quiesce.web.evidence.TimelineSpan;
import io.quiesce.web.history.NextRunbook;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.Tone;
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
 * @param sentence where the run is, or how it ended
 * @param headline the state of the cluster if this run left it so, or what its plan asks; otherwise the sentence
 * @param next the runbook to offer next; null if there is none
 */
public record RunSummary(
        Tone tone,
        String word,
        String sentence,
        String headline,
        Todo todo,
        @Nullable NextRunbook next) {

    private static final String BROKEN = "%s: a step is stuck, and the run cannot continue.";
    private static final String TRY_AGAIN = "Fix the cause of the error, then choose Try again.";
    static final String ANSWER = "Answer the question. The run waits until somebody does.";

    private static final String STILL_IN_EFFECT = "Review what is still in effect.";
    private static final int MAX_NAMED = 5;

    /** A wait without a count gives its reason in the headline, as long as that fits on one line. */
    private static final int MAX_HEADLINE = 90;

    /** Drain units whose amount is not shown. They are not items that are worked off one by one. */
    private static final Set<String> NOT_COUNTED = Set.of("reasons", "doubts");

    RunSummary(Tone tone, String sentence, String todo) {
        this(tone, sentence, Todo.of(todo));
    }

    RunSummary(Tone tone, String sentence, Todo todo) {
        this(tone, tone.label(), sentence, sentence, todo, null);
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
                tasks.isEmpty() ? currentActivity(run, spans) : tasks.get(0).name() + " is waiting for an answer";
        Optional<DrainChart> awaited = Optional.ofNullable(drain)
                .filter(its -> its.left() > 0 && !NOT_COUNTED.contains(its.unit()) && its.isInProgress(spans));
        String progress =
                awaited.map(its -> " %s.".formatted(its.progressSentence(now))).orElse("");
        String sentence = "%s: %s.%s".formatted(run.place(), activity, progress);
        String headline = awaited.map(DrainChart::waitingFor)
                .filter(count -> !count.isEmpty())
                .map(count -> "%s: %s.".formatted(run.place(), count))
                .orElse(sentence.length() <= MAX_HEADLINE ? sentence : "%s: %s.".formatted(run.place(), activity));
        return tasks.isEmpty()
                ? new RunSummary(Tone.work, Tone.work.label(), sentence, headline, Todo.NONE, null)
                : new RunSummary(Tone.waits, sentence, ANSWER);
    }

    /**
     * Returns the summary of an ended run, with the cluster's state as its headline where that applies.
     *
     * @param reason why the run ended without its work done, if a step said so
     * @param leavesWork whether the run's end names a runbook to follow, as that of a shutdown does
     */
    RunSummary withClusterState(RunFacts run, ClusterView cluster, Optional<String> reason, boolean leavesWork) {
        if (isCheck(run) && reason.isEmpty()) {
            return this;
        }
        ShownState state = cluster.leads() ? cluster.state() : null;
        boolean isUnexpected = state != null && !state.problems().isEmpty() && !leavesWork;
        Tone shown = tone == Tone.good && isUnexpected ? Tone.remarks : tone;
        return new RunSummary(
                shown,
                run.label(shown),
                sentence,
                state == null || hasLoss(run.owed()) || (state.off() && tone != Tone.good)
                        ? sentence
                        : state.headline(),
                reason.map(Todo::of).orElseGet(() -> advice(run, cluster, state)),
                nextOf(cluster.button()));
    }

    /** Adds advice on what the final check found missing. Another run's lock or an open warning takes precedence. */
    RunSummary withFinalCheckAdvice(FinalCheck check, ClusterView cluster) {
        String advice = check.rows().stream()
                .map(FinalCheck.Compared::advice)
                .filter(text -> !text.isEmpty())
                .distinct()
                .limit(MAX_NAMED)
                .collect(Collectors.joining(" "));
        return advice.isEmpty()
                        || cluster.heldBy() != null
                        || cluster.cautions().stream().anyMatch(Caution::stillHolds)
                ? this
                : new RunSummary(tone, word, sentence, headline, Todo.of(advice), next);
    }

    private Todo advice(RunFacts run, ClusterView cluster, @Nullable ShownState state) {
        if (cluster.heldBy() != null) {
            return Todo.of("Another run has locked %s. It may be waiting for an answer.".formatted(run.cluster()));
        }
        // comes before the warnings: each says when it applies, which after a good end may be after the next run
        if (tone == Tone.good && cluster.button() != null) {
            return Todo.of("When your work is done:");
        }
        if (cluster.cautions().stream().anyMatch(Caution::stillHolds)) {
            return Todo.of("Read the warning before you work on this cluster.");
        }
        if (tone == Tone.remarks) {
            return cluster.cautions().stream().anyMatch(caution -> caution.clearedAt() != null)
                            && run.owed().stream()
                                    .anyMatch(outstandingItem -> outstandingItem.kind() == OutstandingKind.UNFLUSHED)
                    ? Todo.of(adviceAfterWarning(run))
                    : todo;
        }
        if (cluster.button() != null) {
            // the changes of a site are recorded under its clusters
            return Todo.of(
                    Site.STACK.ownsRunbook(run.runbook().key())
                            ? "To undo any changes in its clusters:"
                            : leadToRepair(cluster, state));
        }
        if (!cluster.openChanges().isEmpty()) {
            return Todo.of(STILL_IN_EFFECT);
        }
        if (cluster.checking() && cluster.state() == null) {
            return Todo.of("Wait until the state is checked.");
        }
        if (state != null) {
            return state.problems().isEmpty() ? Todo.NONE : Todo.of("Fix the problems that the cluster's page lists.");
        }
        return cluster.state() == null || cluster.state().problems().isEmpty() ? todo : Todo.NONE;
    }

    /**
     * Returns the advice once a later check has cleared the warning about unflushed data, which is then no longer
     * outstanding.
     */
    private static String adviceAfterWarning(RunFacts run) {
        List<OutstandingItem> rest = run.owed().stream()
                .filter(outstandingItem -> outstandingItem.kind() != OutstandingKind.UNFLUSHED)
                .toList();
        return "The warning about unflushed data no longer applies: a later check has cleared it."
                + (rest.isEmpty() ? "" : " " + outstandingAdvice(rest));
    }

    /** Returns the text that introduces the repair button of an unfinished run. */
    private static String leadToRepair(ClusterView cluster, @Nullable ShownState state) {
        if (!cluster.openChanges().isEmpty()) {
            return "To clear what is still in effect:";
        }
        if (state == null) {
            return "Quiesce has recorded no change that needs undoing.";
        }
        return state.problems().isEmpty() ? "Nothing needs undoing." : "To repair the cluster:";
    }

    /** Uses the plan's summary as the headline, for a run that waits for its approval or was plan-only. */
    RunSummary withPlan(PlanVerdict plan, boolean planOnly, @Nullable StartButton remedy) {
        if (plan.blocked()) {
            String advice = remedy == null ? "Fix what blocks the plan, then check again." : "";
            return new RunSummary(Tone.bad, "Blocked", sentence, plan.headline(), Todo.of(advice), nextOf(remedy));
        }
        if (!planOnly) {
            return new RunSummary(tone, word, sentence, plan.headline() + "?", todo, null);
        }
        boolean isReady = tone == Tone.good;
        String verdict = isReady ? ": the plan could be approved." : ": the plan has warnings.";
        Todo advice = isReady ? Todo.NONE : Todo.of("Read the warnings. An approver would have to accept them.");
        return new RunSummary(tone, isReady ? "Ready" : "Warnings", sentence, plan.headline() + verdict, advice, null);
    }

    /** Adds the scheduled start time to the question that asks for the approval. */
    RunSummary withStartTime(WaitingRun run) {
        String question =
                headline.replaceFirst("\\?$", ", starting at %s?".formatted(TimeFormat.text(run.notBefore())));
        return new RunSummary(tone, word, sentence, question, todo, next);
    }

    /** Summarizes an approved run that waits for its time, or for the cluster lock. */
    static RunSummary ofScheduled(RunFacts run, WaitingRun waiting) {
        String sentence = waiting.obstacle().isEmpty()
                ? "%s: approved, and starts at %s.".formatted(run.place(), TimeFormat.text(waiting.notBefore()))
                : "%s: waiting for the cluster lock until %s."
                        .formatted(run.place(), TimeFormat.text(waiting.missedAt()));
        Todo todo = waiting.obstacle().isEmpty()
                ? Todo.noneBut("Until then other runs may work on the cluster. Abort cancels this run.")
                : Todo.of(waiting.obstacle());
        return new RunSummary(Tone.work, "Scheduled", sentence, sentence, todo, null);
    }

    /** Whether the advice asks anything of the reader. The page shows no other. */
    @JsonProperty
    boolean needsAttention() {
        return tone != Tone.good && todo.asksForAction();
    }

    private static @Nullable NextRunbook nextOf(@Nullable StartButton button) {
        return button == null ? null : new NextRunbook(button.runbook(), button.label(), button.purpose());
    }

    /** Adds that a step waits for a free worker. Changes nothing if the run needs a person. */
    RunSummary waitingForWorker() {
        String turn = " A step is queued, because all workers are busy.";
        return tone == Tone.work ? new RunSummary(tone, word, sentence + turn, headline + turn, todo, next) : this;
    }

    private static RunSummary ofEnded(RunFacts run, RunbookEnds ends) {
        Tone tone = run.tone(ends.findReachedBy(run));
        String sentence = "%s: %s.".formatted(run.place(), Objects.requireNonNullElse(run.ending(), "ended"));
        Todo todo = switch (tone) {
            case remarks -> Todo.of(isCheck(run) ? "Read the answers that are not OK." : outstandingAdvice(run.owed()));
            case bad -> Todo.of("The decisions and the last step show the reason.");
            default -> Todo.NONE;
        };
        return new RunSummary(tone, sentence, todo);
    }

    private static boolean isCheck(RunFacts run) {
        return run.runbook().key().startsWith(Stack.CHECKS);
    }

    private static boolean hasLoss(List<OutstandingItem> outstanding) {
        return outstanding.stream().anyMatch(outstandingItem -> outstandingItem.kind() == OutstandingKind.FINAL_CHECK);
    }

    private static String outstandingAdvice(List<OutstandingItem> outstanding) {
        String things = outstanding.stream()
                .filter(outstandingItem ->
                        !outstandingItem.things().isEmpty() && outstandingItem.kind() != OutstandingKind.FINAL_CHECK)
                .map(outstandingItem -> "%s (%s)"
                        .formatted(outstandingItem.phrase(), Naming.firstFew(outstandingItem.things(), MAX_NAMED)))
                .collect(Collectors.joining("; "));
        if (things.isEmpty() && hasLoss(outstanding)) {
            return "Bring back what is missing. The run that found it has the details under Before and after.";
        }
        return things.isEmpty()
                ? "The notes in the timeline say what did not go as planned."
                : "Needs attention: %s.".formatted(things);
    }

    /** Returns the name of the latest active phase, or else of the latest active step, or else of the runbook. */
    private static String currentActivity(RunFacts run, List<TimelineSpan> spans) {
        List<TimelineSpan> active =
                spans.stream().filter(span -> span.ended() == null).toList();
        List<TimelineSpan> phases =
                active.stream().filter(span -> span.kind() == SpanKind.phase).toList();
        List<TimelineSpan> named = phases.isEmpty() ? active : phases;
        return named.isEmpty() ? run.runbook().name() : named.getLast().name();
    }
}
