package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.SHUTDOWN_NOT_REQUESTED;

import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.execution.api.Failure;
import io.quiesce.execution.api.StepContext;
import io.quiesce.hosts.PowerOff;
import io.quiesce.hosts.PowerOff.PowerOffAnswer;
import io.quiesce.steps.hosts.EngineHost;
import io.quiesce.steps.hosts.PresenceProbe;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Sighting;
import io.quiesce.transcript.Decisions;
import io.quiesce.transcript.Transcript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/**
 * Asks nodes to shut down and reports those that may not. Never asks the engine's own machine, whichever survey made
 * the plan.
 */
@Component
public final class GoOffRequest {

    private final PresenceProbe presenceProbe;
    private final Transcript transcript;
    private final Decisions decisions;
    private final EngineHost engineHost;

    GoOffRequest(PresenceProbe presenceProbe, Transcript transcript, Decisions decisions, EngineHost engineHost) {
        this.presenceProbe = presenceProbe;
        this.transcript = transcript;
        this.decisions = decisions;
        this.engineHost = engineHost;
    }

    /**
     * Sends the request to the nodes in parallel.
     *
     * @param step the step name to use in failures
     * @param machineIds the machine id of each node from the plan; a node with an empty id is not asked
     * @param skipping the consequence of skipping the nodes that fail
     * @return a failure naming the nodes that may stay on; empty if there are none
     */
    public Optional<Failure> send(StepContext context, String step, Map<Target, String> machineIds, String skipping) {
        PowerOff powerOff = new PowerOff(context.runner());
        Set<String> askedBefore = transcript.powerOffRequests(context.runId()).keySet();
        Map<Target, String> refused = new TreeMap<>();
        Set<Target> silent = new TreeSet<>();
        context.fanOut()
                .over(machineIds.keySet(), target -> ask(powerOff, target, machineIds.getOrDefault(target, "")))
                .forEach((target, reading) -> {
                    if (reading instanceof Reading.NotRead<PowerOffAnswer> lost && Sighting.mayBeOff(lost.result())) {
                        silent.add(target);
                    } else {
                        problem(reading).ifPresent(text -> refused.put(target, text));
                    }
                });
        silent.removeIf(target -> askedBefore.contains(target.node()));
        UnreachedNodes unheard = silent.isEmpty()
                ? new UnreachedNodes(Map.of(), List.of())
                : UnreachedNodes.of(
                        presenceProbe.ask(silent, context.runner()),
                        decisions.retriedUnclear(context.runId(), context.workId()));
        refused.putAll(unheard.reasons());
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of(Failures.onNodes(SHUTDOWN_NOT_REQUESTED, step, refused, skipping)
                        .withUnclear(unheard.unclearNodes()));
    }

    private Reading<PowerOffAnswer> ask(PowerOff powerOff, Target target, String machineId) {
        if (machineId.isEmpty()) {
            return notAsked("the plan does not say which machine it is, so it is not asked to go off");
        }
        return engineHost.ids().contains(machineId)
                ? notAsked("Quiesce itself runs on it, so it is not asked to go off")
                : powerOff.request(target, machineId);
    }

    private static Reading<PowerOffAnswer> notAsked(String why) {
        return new Reading.NotRead<>(why, new NotStarted(Reason.WRONG_MACHINE, why));
    }

    /** A lost answer is no failure, since the request may have arrived. A later probe checks the node. */
    private static Optional<String> problem(Reading<PowerOffAnswer> reading) {
        if (reading instanceof Reading.NotRead<PowerOffAnswer> lost) {
            return PowerOff.mayHaveBeenHeard(lost.result()) ? Optional.empty() : Optional.of(lost.why());
        }
        if (reading instanceof Reading.Read<PowerOffAnswer> read
                && read.value() instanceof PowerOffAnswer.WrongNode wrong) {
            return Optional.of("another machine answers at this address: '%s'; nothing was done to it"
                    .formatted(wrong.machineId()));
        }
        return Optional.empty();
    }
}
