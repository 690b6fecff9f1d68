package io.quiesce.steps.machines;

import static io.quiesce.steps.support.StepFailureReason.NODE_BUSY;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.Blocker;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.springframework.stereotype.Component;

/** Lets a step wait for package managers and shutdown inhibitors, and then ask a person. Thread-safe. */
@Component
public final class BlockerWait {

    /** The message for a blocker that appeared after the probe, and that the command itself detected. */
    public static final String JUST_BEGUN = "a package manager or an inhibitor appeared just before the command";

    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final DrainSettings settings;

    public BlockerWait(DrainSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns what blocks each busy node. A node that does not answer is left to the step's command: a reboot and a
     * power-off check for blockers themselves, and a package manager takes its own lock.
     */
    public Map<Target, String> busy(
            Run run, Collection<Target> targets, BiFunction<Target, CommandRunner, Reading<List<Blocker>>> probe) {
        Map<Target, String> busy = new TreeMap<>();
        run.nodes(targets)
                .ifAny()
                .ask(target -> probe.apply(target, run.runner()))
                .forEach((target, reading) -> reading.asOptional()
                        .filter(blockers -> !blockers.isEmpty())
                        .ifPresent(blockers -> busy.put(target, Blocker.text(blockers))));
        if (run.round() == 0) {
            busy.forEach((target, text) -> run.note("Waiting for %s: %s.".formatted(target.node(), text)));
        }
        return busy;
    }

    /** Returns how the step goes on: it polls, and fails once the time is up. Empty if no node is busy. */
    public Optional<Outcome> outcome(Run run, String step, Map<Target, String> busy, String skipping) {
        boolean isWaiting =
                busy.keySet().stream().anyMatch(target -> run.waited().compareTo(timeout(run, target)) < 0);
        Waits.showNodes(run, "hosts", isWaiting ? busy : Map.of());
        if (busy.isEmpty()) {
            return Optional.empty();
        }
        if (isWaiting) {
            return Optional.of(Outcome.again(Pauses.after(run.waited(), MIN_PAUSE, MAX_PAUSE)));
        }
        return Optional.of(Outcome.failed(Failures.onNodes(NODE_BUSY, step, busy, skipping)
                .withSentence(
                        "Quiesce does not interrupt that. Let it finish, or end it yourself. A retry waits again.")));
    }

    private Duration timeout(Run run, Target target) {
        return Collections.min(List.of(
                settings.stuckAfter(), run.cluster().rebootOf(target.node()).patchTimeout()));
    }
}
