package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.SHUTDOWN_NOT_REQUESTED;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.remote.hosts.BlockerProbe;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.remote.hosts.PowerOff;
import io.quiesce.remote.hosts.PowerOff.PowerOffAnswer;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.BlockerWait;
import io.quiesce.steps.machines.EngineHost;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/**
 * Asks nodes to shut down, and reports those that may stay on. It never shuts down the host that Quiesce runs on,
 * whichever step made the plan.
 */
@Component
public final class HostShutdownRequest {

    private final PresenceProbe presenceProbe;
    private final Decisions decisions;
    private final EngineHost engineHost;
    private final BlockerWait blockers;

    HostShutdownRequest(PresenceProbe presenceProbe, Decisions decisions, EngineHost engineHost, BlockerWait blockers) {
        this.presenceProbe = presenceProbe;
        this.decisions = decisions;
        this.engineHost = engineHost;
        this.blockers = blockers;
    }

    /**
     * Sends the request to the nodes in parallel. A node with a package manager or an inhibitor at work gets it in a
     * later round, and does not hold up the others.
     *
     * @param step the step name to use in failures
     * @param machineIds the machine id of each node from the plan; a node with an empty id is not asked
     * @param skipping the consequence of skipping the nodes that fail
     * @return the outcome of the step; a failure names the nodes that may stay on
     */
    public Outcome send(Run run, String step, Map<Target, String> machineIds, String skipping) {
        Map<Target, String> due = new TreeMap<>(machineIds);
        Set<String> accepted = run.transcript().acceptedPowerOffs(run.workId());
        due.keySet().removeIf(target -> accepted.contains(target.node()));
        Map<Target, String> busy = blockers.busy(run, due.keySet(), BlockerProbe::findAll);
        due.keySet().removeAll(busy.keySet());
        Optional<Failure> refused = due.isEmpty() ? Optional.empty() : sendTo(run, step, due, skipping, busy);
        return blockers.outcome(run, step, busy, skipping)
                .or(() -> refused.map(Outcome::transientFailure))
                .orElseGet(Outcome::done);
    }

    /** @param busy receives the nodes where the request itself found a package manager or an inhibitor */
    private Optional<Failure> sendTo(
            Run run, String step, Map<Target, String> machineIds, String skipping, Map<Target, String> busy) {
        Set<String> askedBefore = run.transcript().powerOffRequests().keySet();
        Map<Target, String> refused = new TreeMap<>();
        Set<Target> silent = new TreeSet<>();
        run.nodes(machineIds.keySet())
                .ask(target -> ask(run.runner(), target, machineIds.getOrDefault(target, "")))
                .forEach((target, reading) -> {
                    if (reading instanceof Reading.NotRead<PowerOffAnswer> lost && Sighting.mayBeOff(lost.result())) {
                        silent.add(target);
                    } else if (reading.asOptional().orElse(null) instanceof PowerOffAnswer.Blocked) {
                        busy.put(target, BlockerWait.JUST_BEGUN);
                    } else {
                        problem(reading).ifPresent(text -> refused.put(target, text));
                    }
                });
        silent.removeIf(target -> askedBefore.contains(target.node()));
        UnreachedNodes unheard = silent.isEmpty()
                ? new UnreachedNodes(Map.of(), List.of())
                : UnreachedNodes.of(
                        presenceProbe.ask(silent, run.runner()), decisions.retriedUnclear(run.id(), run.workId()));
        refused.putAll(unheard.reasons());
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of(Failures.onNodes(SHUTDOWN_NOT_REQUESTED, step, refused, skipping)
                        .withUnclear(unheard.unclearNodes()));
    }

    private Reading<PowerOffAnswer> ask(CommandRunner runner, Target target, String machineId) {
        if (machineId.isEmpty()) {
            return notAsked("the plan does not say which machine it is, so it is not shut down");
        }
        return engineHost.ids().contains(machineId)
                ? notAsked("Quiesce itself runs on it, so it is not shut down")
                : request(runner, target, machineId);
    }

    /**
     * Sends a request once more if its connection broke and the node is not going down. On battery, nobody would be there
     * to retry.
     */
    private static Reading<PowerOffAnswer> request(CommandRunner runner, Target target, String machineId) {
        PowerOff powerOff = new PowerOff(runner);
        Reading<PowerOffAnswer> first = powerOff.request(target, machineId);
        boolean mayBeLost = first instanceof Reading.NotRead<PowerOffAnswer> unknown
                && unknown.result() instanceof CommandResult.ConnectionLost lost
                && !lost.hasEnded()
                && Boot.read(target, runner)
                        .asOptional()
                        .filter(Boot::isFinished)
                        .isPresent();
        return mayBeLost && powerOff.request(target, machineId) instanceof Reading.Read<PowerOffAnswer> second
                ? second
                : first;
    }

    private static Reading<PowerOffAnswer> notAsked(String why) {
        return new Reading.NotRead<>(why, new NotStarted(Reason.WRONG_MACHINE, why));
    }

    /** A lost answer is no failure, since the request may have arrived. A later probe checks the node. */
    private static Optional<String> problem(Reading<PowerOffAnswer> reading) {
        if (reading instanceof Reading.NotRead<PowerOffAnswer> lost) {
            return PowerOff.mayHaveArrived(lost.result()) ? Optional.empty() : Optional.of(lost.why());
        }
        if (reading instanceof Reading.Read<PowerOffAnswer> read
                && read.value() instanceof PowerOffAnswer.WrongNode wrong) {
            return Optional.of("another machine answers at this address: '%s'; nothing was done to it"
                    .formatted(wrong.machineId()));
        }
        return Optional.empty();
    }
}
