package io.quiesce.steps.lifecycle;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.Decision;
import io.quiesce.remote.hosts.RebootCommands;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.run.gate.ApprovalTerm;
import io.quiesce.run.gate.CommandGate;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.machines.RebootDetector;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.StepFailureReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * The one place that decides whether an approval still holds. It ends with a {@link Downtime}, with the power failure
 * for which it was given in advance, and with the run's {@link StartWindow}. Thread-safe.
 *
 * <p>A change that is held back counts as not sent, so that the step still collects its running changes and stores its
 * progress. The question then replaces whatever the step has made of that.
 */
@Component
record ApprovalInForce(
        Downtimes downtimes,
        StartWindow window,
        ClusterLocks locks,
        ChangeEntries entries,
        PresenceProbe presence,
        RebootDetector reboots)
        implements ApprovalTerm {

    /** Begins the object of either question. A decision covers only the end of an approval that it was shown. */
    static final String OBJECT_PREFIX = "approval-ended:";

    private static final int MAX_NAMED = 10;

    private record Ended(StepFailureReason reason, Instant at, String sentence) {

        String object() {
            return OBJECT_PREFIX + at;
        }
    }

    @Override
    public Outcome runWithin(Run run, Step step, Function<Run, Outcome> round) {
        Described described = step.getClass().getAnnotation(Described.class);
        // before the round, because a step records a change as in effect before it sends it
        if (described != null
                && (described.changes() != NodeScope.NONE || run.round() > 0)
                && window.endIfMissed(run)) {
            return Outcome.again(Duration.ofSeconds(1));
        }
        AtomicReference<@Nullable Ended> refusal = new AtomicReference<>();
        Supplier<Optional<Ended>> beforePowerOff = SingletonSupplier.of(() -> findEndOfPowerFailure(run));
        Outcome outcome = round.apply(run.with(run.runner().sendingThrough((target, command) -> {
            Optional<Ended> ended = findEnd(run, target, command, beforePowerOff);
            if (ended.isEmpty()) {
                return run.runner().run(target, command);
            }
            refusal.set(ended.get());
            return new NotStarted(Reason.BUSY, ended.get().sentence() + " A person must answer first");
        })));
        Ended ended = refusal.get();
        // a step that cannot ask reports the change as not sent, and its diagram asks about that
        if (ended == null || !Step.canAsk(described) || isCollecting(run, outcome)) {
            return outcome;
        }
        return Outcome.failed(question(run, ended));
    }

    private Optional<Ended> findEnd(Run run, Target target, Command command, Supplier<Optional<Ended>> beforePowerOff) {
        if (!CommandGate.isChange(command)) {
            return Optional.empty();
        }
        return downtimes
                .findHolding(run.id())
                .map(downtime -> new Ended(StepFailureReason.DOWNTIME, downtime.until(), downtime.sentence()))
                .or(() -> RebootCommands.takesNodeDown(command) ? beforePowerOff.get() : Optional.empty())
                .filter(any -> !isPoll(run, target, command));
    }

    /** A cluster that is partly off finishes. */
    private Optional<Ended> findEndOfPowerFailure(Run run) {
        return run.power()
                .findEndOfFailure()
                .map(end -> new Ended(
                        StepFailureReason.POWER_IS_BACK,
                        end,
                        "This shutdown was approved in advance for a power failure, which ended at %s."
                                .formatted(TimeFormat.text(end))))
                .filter(any -> !locks.isApprovedByPerson(run.id())
                        && run.transcript().powerOffRequests().isEmpty())
                .filter(ended -> !run.decisions()
                        .objects(decision -> decision.is(Decision.RETRY))
                        .contains(ended.object()));
    }

    /** The engine may have stopped before the node confirmed a launch. Then only the node knows. */
    private boolean isPoll(Run run, Target target, Command change) {
        String id = run.jobId(target, change);
        return ChangeEntries.isFollowed(change)
                && (entries.isLaunched(id)
                        || (entries.isUnconfirmed(id)
                                && run.runner().run(target, change.withId(id).arrivalProbe()) instanceof Exited found
                                && found.ok()));
    }

    private boolean isCollecting(Run run, Outcome outcome) {
        return outcome instanceof Outcome.Again && entries.hasRunning(run.workId());
    }

    private Failure question(Run run, Ended ended) {
        Optional<Failure> rebooted = reboots.findUnexpected(run);
        List<String> objects = new ArrayList<>(List.of(ended.object()));
        rebooted.ifPresent(failure -> objects.addAll(failure.objects()));
        String text = "%s %s%s"
                .formatted(
                        ended.sentence(),
                        describeHosts(run),
                        rebooted.map(failure -> " Rebooted since the plan was made: %s.".formatted(failure.node()))
                                .orElse(""));
        return Failure.of(ended.reason(), "Check the approval", text)
                .withObjects(objects)
                .withSkipMeaning("Nothing can be skipped here.");
    }

    private String describeHosts(Run run) {
        List<Target> hosts = Target.listOf(run.clusterName(), run.cluster().nodeNames());
        Map<String, List<String>> byState = new TreeMap<>();
        presence.ask(hosts, run.runner())
                .forEach((host, seen) -> byState.computeIfAbsent(
                                seen.answers() ? "Answering now" : seen.isProvedOff() ? "Off" : "Silent",
                                any -> new ArrayList<>())
                        .add(host.node()));
        return byState.entrySet().stream()
                .map(state -> "%s: %s.".formatted(state.getKey(), Naming.firstFew(state.getValue(), MAX_NAMED)))
                .collect(Collectors.joining(" "));
    }
}
