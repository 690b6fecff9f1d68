package io.quiesce.steps.lifecycle;

import io.quiesce.command.CommandResult;
import io.quiesce.command.FanOut;
import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.steps.hosts.StillThere;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.RunValues;
import io.quiesce.steps.support.Sighting;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.Transcript;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Ends a run's remote processes and removes its job directories and any leftovers that its stack knows about. Reports
 * for each node what remains, or that the node could not be asked. Safe to repeat.
 */
@Component
final class CleanUp {

    private final Transcript transcript;
    private final StillThere stillThere;
    private final DrainSettings settings;
    private final Clock clock;
    private final FanOut everywhere;
    private final List<StackSupport> stacks;
    private final RunValues records;

    CleanUp(
            Transcript transcript,
            StillThere stillThere,
            DrainSettings settings,
            Clock clock,
            @Qualifier("everywhere") FanOut everywhere,
            List<StackSupport> stacks,
            RunValues records) {
        this.transcript = transcript;
        this.stillThere = stillThere;
        this.settings = settings;
        this.clock = clock;
        this.everywhere = everywhere;
        this.stacks = stacks;
        this.records = records;
    }

    CleanUpReport run(Assignment assignment) {
        CleanUpReport report = new CleanUpReport();
        Instant overdueBefore = Instant.now(clock).minus(settings.downWithin());
        for (ProcessStop stop : stopProcesses(assignment)) {
            report.add(stop, stop.verdict(overdueBefore));
        }
        stacks.forEach(stack -> report.add(stack.cleanUp(assignment)));
        return report;
    }

    private List<ProcessStop> stopProcesses(Assignment assignment) {
        String rootId = assignment.rootId();
        List<Target> targets = nodesThatMayBeOn(rootId);
        if (targets.isEmpty()) {
            return List.of();
        }
        Map<String, Instant> askedToGoOff = transcript.powerOffRequests(rootId);
        Set<Target> unended = transcript.nodesWithOpenActs(rootId);
        Map<Target, CommandResult> results =
                everywhere.over(targets, target -> assignment.runner().stop(target, Origin.runPrefix(rootId)));
        // a silent node may be powered off
        Map<Target, CommandResult> silent = new HashMap<>(results);
        silent.values().removeIf(result -> !Sighting.mayBeOff(result));
        Map<Target, Sighting> seen = silent.isEmpty() ? Map.of() : stillThere.ask(silent.keySet(), assignment.runner());
        List<ProcessStop> stops = new ArrayList<>();
        results.forEach((target, result) -> {
            Instant asked = askedToGoOff.get(target.node());
            stops.add(new ProcessStop(target.node(), result, seen.get(target), asked, unended.contains(target)));
        });
        return stops;
    }

    private List<Target> nodesThatMayBeOn(String rootId) {
        Set<String> off = new HashSet<>(records.off(rootId));
        stacks.forEach(stack -> off.addAll(stack.stopped(rootId)));
        return transcript.targets(rootId).stream()
                .filter(target -> !off.contains(target.node()))
                .toList();
    }
}
