package io.quiesce.steps;

import io.quiesce.command.Target;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Polls at growing intervals. */
@Described(
        name = "Wait until hosts are off",
        text = "The step waits until none of the chosen nodes answers any more. If the power control of a node can"
                + " be read, its power must be off too. The step waits as long as the setting "
                + "quiesce.drain.down-within says.",
        parts = ChosenNodes.class,
        needs = "shutDownHosts",
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if people went on without some of the chosen nodes"))
@Component
final class WaitUntilHostsAreOff implements Step {

    private static final Duration SHORTEST = Duration.ofMillis(200);
    private static final Duration LONGEST = Duration.ofSeconds(2);

    private final ChosenNodes nodes;
    private final RunValues records;
    private final DrainSettings settings;
    private final StillThere stillThere;
    private final OwnControllers controllers;
    private final Transcript transcript;
    private final Clock clock;

    WaitUntilHostsAreOff(
            ChosenNodes nodes,
            RunValues records,
            DrainSettings settings,
            StillThere stillThere,
            OwnControllers controllers,
            Transcript transcript,
            Clock clock) {
        this.nodes = nodes;
        this.records = records;
        this.settings = settings;
        this.stillThere = stillThere;
        this.controllers = controllers;
        this.transcript = transcript;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        List<Target> left = nodes.withoutSkipped(assignment, ShutDownHosts.PHASE);
        Outcome done = Outcome.done(
                Map.of("hostsLeftOut", left.size() < nodes.of(assignment).size()));
        Set<String> off = records.off(assignment.rootId());
        List<Target> waitedFor =
                left.stream().filter(target -> !off.contains(target.node())).toList();
        if (waitedFor.isEmpty()) {
            return done;
        }
        Duration waited = Duration.between(assignment.since(), Instant.now(clock));
        Map<Target, String> up = probe(assignment, waitedFor, waited);
        if (up.isEmpty()) {
            return done;
        }
        return waited.compareTo(settings.downWithin()) < 0
                ? Outcome.again(Pauses.after(waited, SHORTEST, LONGEST))
                : Outcome.failed(
                        Failures.onNodes(name(), up, "These nodes stay as they are; the run goes on with the rest."));
    }

    /** Records the nodes that are down. Returns why each of the others does not count as down. */
    private Map<Target, String> probe(Assignment assignment, List<Target> waitedFor, Duration waited) {
        String rootId = assignment.rootId();
        Map<Target, String> up = new TreeMap<>();
        stillThere.ask(waitedFor, assignment.runner()).forEach((target, seen) -> {
            if (seen.isDown()) {
                seen.bothSides().ifPresent(text -> transcript.note(rootId, target.node() + ": " + text));
                records.wentOff(rootId, target.node());
                controllers.wentOff(rootId, target, assignment.runner());
            } else {
                up.put(target, seen.notDown(waited));
            }
        });
        return up;
    }
}
