package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.record.transcript.Decision;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.plan.Clients;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Lists the clients again before the first power-off of a whole shutdown. A person accepts a new one with
 * <i>Retry</i>, as they would have with the plan. {@link LiveObstacles} does the same for a single node.
 */
@Component
record LateClients(EnvironmentProbe probe) {
    private static final int MAX_NAMED = 5;

    /** Returns a failure if there are clients that nobody has accepted. */
    Optional<Failure> find(Run run, ShutdownPlan plan) {
        if (plan.coversOneNode() || !run.transcript().powerOffRequests().isEmpty()) {
            return Optional.empty();
        }
        Set<String> known =
                Clients.keys(run.approvedPlan(ShutdownPreflightResult.class).findings());
        run.decisions().all().stream()
                .filter(decision -> decision.is(Decision.RETRY))
                .forEach(retry -> known.addAll(retry.unclear()));
        List<Target> leaving = Stream.concat(plan.extras().stream(), plan.masters().stream())
                .map(node -> new Target(plan.cluster(), node.node()))
                .toList();
        List<Finding> found = new Clients(probe.probeClients(run.cluster(), run), known).find(leaving);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String text = "This is new since the plan. " + Finding.sentences(found, MAX_NAMED);
        if (run.power().isBatteryShutdown() && found.stream().noneMatch(Finding::countsOnBattery)) {
            run.note(text);
            return Optional.empty();
        }
        return Optional.of(Failure.of(OpenVStorageFailureReason.NEW_CLIENTS, Step.nameOf(PowerOffNodes.class), text)
                .withUnclear(
                        List.copyOf(Clients.keys(found.stream().limit(MAX_NAMED).toList())))
                .withSkipMeaning(PowerOffSentences.ALL_STAY_ON));
    }
}
