package io.quiesce.steps.children;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.RecordedDecision;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.series.Pace;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Failure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the texts of a series for its plan, progress and failures. Pure. */
final class SeriesSentences {

    private static final int MAX_NAMED = 10;

    private SeriesSentences() {}

    /** Completes "Plan: …". */
    static String title(String runbookName, String cluster, List<Turn> turns, boolean patches) {
        int nodes = turns.stream().mapToInt(turn -> turn.nodes().size()).sum();
        return "%s, %s: %s, %s%s"
                .formatted(
                        runbookName,
                        cluster,
                        Naming.counted(nodes, "node"),
                        nodes == turns.size() ? "one at a time" : "one batch at a time",
                        patches ? ", patched first" : "");
    }

    /** Describes the order and the pace of the turns, which must not be empty. */
    static String order(List<Turn> turns, Pace pace) {
        List<String> sentences = new ArrayList<>();
        sentences.add(turns.stream().map(SeriesSentences::turn).collect(Collectors.joining(", ", "Order: ", ".")));
        sentences.add("The first failure stops the series.");
        if (pace.pauseAfterFirst() && turns.size() > 1) {
            sentences.add(
                    "After %s, somebody must resume it.".formatted(turns.get(0).name()));
        }
        if (!pace.pauseBetween().isZero()) {
            sentences.add("It waits %s before each further node.".formatted(Durations.text(pace.pauseBetween())));
        }
        Instant notAfter = pace.notAfter();
        if (notAfter != null) {
            sentences.add("No node starts after %s.".formatted(TimeFormat.text(notAfter)));
        }
        return String.join(" ", sentences);
    }

    private static String turn(Turn turn) {
        List<String> details = new ArrayList<>(turn.nodes().equals(List.of(turn.name())) ? List.of() : turn.nodes());
        if (!turn.remark().isEmpty()) {
            details.add(turn.remark());
        }
        return details.isEmpty() ? turn.name() : "%s (%s)".formatted(turn.name(), String.join(", ", details));
    }

    static String progress(Series series) {
        int all = series.turns().size() - series.turns(TurnState.NOT_NEEDED).size();
        return "%d of %d done.%s"
                .formatted(
                        series.turns(TurnState.DONE).size(),
                        all,
                        series.first(TurnState.WAITING)
                                .map(next -> " Next: %s.".formatted(next.name()))
                                .orElse(""));
    }

    /** Describes how a run ended, and quotes the comment of its last decision. */
    static String howItEnded(Optional<String> ending, List<RecordedDecision> lastDecision) {
        String comment = lastDecision.stream()
                .filter(decision ->
                        decision.comment() != null && !decision.comment().isBlank())
                .findFirst()
                .map(last -> " %s wrote: “%s”.".formatted(last.person(), last.comment()))
                .orElse("");
        return ending.orElse("It was deleted") + "." + comment;
    }

    static Failure failure(String step, TurnProgress turn, String howItEnded, List<OpenChange> open) {
        ChildRun child = turn.child();
        boolean isCluster = turn.turn().tier() != null;
        Failure failure = child == null
                ? Failure.of(
                        SeriesFailureReason.CHILD_NOT_STARTED,
                        step,
                        "The run for %s could not be started. %s".formatted(turn.name(), turn.refusal()))
                : Failure.of(
                        SeriesFailureReason.CHILD_NOT_DONE,
                        step,
                        "The run for %s did not complete. %s%s"
                                .formatted(turn.name(), howItEnded, stillInEffect(open)));
        return failure.onNodes(turn.turn().nodes())
                .withSkipMeaning("%s stays as it is now, and the series continues with the next %s."
                        .formatted(
                                turn.name(),
                                isCluster ? "tier anyway" : "node, if the cluster can spare that one too"));
    }

    private static String stillInEffect(List<OpenChange> open) {
        List<String> texts = open.stream().map(OpenChange::text).sorted().toList();
        return texts.isEmpty() ? "" : " Still in effect: %s.".formatted(Naming.firstFew(texts, MAX_NAMED));
    }
}
