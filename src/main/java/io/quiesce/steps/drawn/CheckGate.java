package io.quiesce.steps.drawn;

import static io.quiesce.steps.support.StepFailureReason.CHECK_FAILED;
import static java.util.stream.Collectors.joining;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.steps.support.Pauses;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether a run may pass a gate: a check after the approval that is polled until it passes or times out.
 * Warnings that the approver has accepted do not count. This is unrelated to {@code CommandGate}. Pure.
 */
final class CheckGate {

    static final String SKIPPING = "The run continues although the check has failed. Two people must agree to that.";

    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final int MAX_NAMED = 5;

    private CheckGate() {}

    /** @param approved the checks of the approved plan; none if the runbook has no plan */
    static Outcome judge(RecordedCheck now, List<RecordedCheck> approved, Duration waited) {
        return judge(now, approved, waited, CHECK_FAILED, SKIPPING);
    }

    /** For a check that is a part of another step. */
    static Outcome judge(
            RecordedCheck now, List<RecordedCheck> approved, Duration waited, FailureReason reason, String skipping) {
        List<CheckResult> obstacles = now.obstacles(approved);
        if (obstacles.isEmpty()) {
            return Outcome.done();
        }
        return waited.compareTo(now.order().within()) < 0
                ? again(waited)
                : Outcome.failed(failure(reason, now, obstacles).withSkipMeaning(skipping));
    }

    static Outcome again(Duration waited) {
        return Outcome.again(Pauses.after(waited, MIN_PAUSE, MAX_PAUSE));
    }

    private static Failure failure(FailureReason reason, RecordedCheck check, List<CheckResult> obstacles) {
        List<Finding> findings = obstacles.stream()
                .flatMap(result -> check.finding(result).stream())
                .toList();
        String output = obstacles.stream()
                .filter(result -> !result.output().isEmpty())
                .map(result -> result.subject() + ":\n" + result.output())
                .collect(joining("\n"));
        List<String> nodes = check.order().asksEvery()
                ? obstacles.stream().map(CheckResult::subject).toList()
                : List.of();
        return Failure.of(reason, check.name(), Finding.sentences(findings, MAX_NAMED))
                .onNodes(nodes)
                .withObjects(obstacles.stream().flatMap(CheckGate::objects).toList())
                .withCommand(check.line(), output);
    }

    /**
     * Returns the objects shown to the second person who confirms a skip. None is a bare node name, which other steps
     * would mistake for a skipped node.
     */
    private static Stream<String> objects(CheckResult result) {
        List<String> named = result.objects().isEmpty() ? List.of(result.sentence()) : result.objectNames();
        return named.stream().map(what -> "%s on %s: %s".formatted(result.name(), result.subject(), what));
    }
}
