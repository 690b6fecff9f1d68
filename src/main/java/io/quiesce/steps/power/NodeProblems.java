package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NODE_BUSY;
import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_UP;
import static io.quiesce.steps.support.StepFailureReason.NOT_SENT;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.REBOOT_NOT_REQUESTED;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.steps.support.Failures;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Collects the problems of nodes during one round of a step, and turns them into one failure. Not thread-safe. */
final class NodeProblems {

    /** Failures that are retried a few times. A command can fail just because the node is already going down. */
    private static final Set<FailureReason> MAY_PASS = Set.of(NO_ANSWER, NOT_SENT, NODE_BUSY, REBOOT_NOT_REQUESTED);

    private final Map<Target, String> texts = new TreeMap<>();
    private final Map<Target, FailureReason> reasons = new TreeMap<>();

    /** @param text without a full stop */
    void add(Target target, FailureReason reason, String text) {
        texts.merge(target, text, (earlier, later) -> earlier + ". Also, " + later);
        reasons.putIfAbsent(target, reason);
    }

    /** Returns empty if no node has a problem. */
    Optional<Outcome> outcome(String step, String skipping, UnaryOperator<Failure> details) {
        Set<String> silent = reasons.keySet().stream()
                .filter(target -> reasons.get(target) == NODE_NOT_UP)
                .map(Target::node)
                .collect(Collectors.toSet());
        boolean mayPass = reasons.values().stream().allMatch(MAY_PASS::contains);
        return reasons.values().stream()
                .findFirst()
                .map(reason -> details.apply(
                        Failures.onNodes(reason, step, texts, skipping).withSilent(silent)))
                .map(failure -> mayPass ? Outcome.transientFailure(failure) : Outcome.failed(failure));
    }
}
