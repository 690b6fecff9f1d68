package io.quiesce.steps;

import io.quiesce.command.Target;
import io.quiesce.inventory.WrittenDuration;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.InputKind;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Polls at growing intervals. */
@Described(
        name = "Wait until hosts answer",
        text = "The step waits until each of the chosen nodes runs commands again. It says nothing of their services.",
        parts = ChosenNodes.class,
        inputs =
                @Described.Input(
                        name = "within",
                        label = "Within",
                        text = "How long that may take, as an ISO-8601 duration. The self-test of a big server "
                                + "alone takes minutes.",
                        kind = InputKind.DURATION,
                        defaultValue = "PT15M"),
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if people went on without some of the chosen nodes"))
@Component
final class WaitUntilHostsAnswer implements Step {

    private static final Duration SHORTEST = Duration.ofMillis(500);
    private static final Duration LONGEST = Duration.ofSeconds(15);

    private final ChosenNodes nodes;
    private final RunValues records;
    private final StillThere stillThere;
    private final OwnControllers controllers;
    private final Clock clock;

    WaitUntilHostsAnswer(
            ChosenNodes nodes, RunValues records, StillThere stillThere, OwnControllers controllers, Clock clock) {
        this.nodes = nodes;
        this.records = records;
        this.stillThere = stillThere;
        this.controllers = controllers;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        List<Target> chosen = nodes.withoutSkipped(assignment, SwitchOnHosts.PHASE);
        Outcome done = Outcome.done(
                Map.of("hostsLeftOut", chosen.size() < nodes.of(assignment).size()));
        if (chosen.isEmpty()) {
            return done;
        }
        Map<Target, String> silent = new TreeMap<>();
        stillThere.ask(chosen, assignment.runner()).forEach((target, seen) -> {
            if (seen.answers()) {
                records.mayComeUp(assignment.rootId(), target.node());
                controllers.cameUp(assignment.rootId(), target, assignment.runner());
            } else {
                silent.put(target, seen.silence());
            }
        });
        if (silent.isEmpty()) {
            return done;
        }
        Duration waited = Duration.between(assignment.since(), Instant.now(clock));
        Duration within = WrittenDuration.parse(assignment.inputs().getOrDefault("within", "PT15M"))
                .orElse(Duration.ofMinutes(15));
        return waited.compareTo(within) < 0
                ? Outcome.again(Pauses.after(waited, SHORTEST, LONGEST))
                : Outcome.failed(Failures.onNodes(name(), silent, "The run goes on without these nodes."));
    }
}
