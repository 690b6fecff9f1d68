package io.quiesce.steps.lifecycle;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.step.Run;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import io.quiesce.steps.support.StackSupport;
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
 * Ends a run's remote processes other than a patch, and removes its job directories and any leftovers that its stack
 * knows about. Reports for each node what remains, or that the node could not be asked.
 * Safe to repeat.
 */
@Component
record CleanUp(
        PresenceProbe presenceProbe,
        DrainSettings settings,
        @Qualifier("everywhere") FanOut everywhere,
        List<StackSupport> stacks) {

    CleanUpReport run(Run run) {
        CleanUpReport report = new CleanUpReport();
        Instant overdueBefore = run.now().minus(settings.downWithin());
        for (ProcessStop stop : stopProcesses(run)) {
            report.add(stop, stop.verdict(overdueBefore));
        }
        stacks.forEach(stack -> report.add(stack.cleanUp(run)));
        return report;
    }

    private List<ProcessStop> stopProcesses(Run run) {
        List<Target> targets = new ArrayList<>(nodesThatMayBeOn(run));
        // the run of a site only probes the nodes of its clusters, so it has no jobs there
        targets.removeIf(target -> !target.cluster().equals(run.clusterName()));
        // stopping the run's jobs would kill the patch, and no other job can run alongside a patch
        targets.removeIf(target -> OpenChangeProbe.hasOwnPatch(run, target));
        if (targets.isEmpty()) {
            return List.of();
        }
        Map<String, Instant> askedToGoOff = run.transcript().powerOffRequests();
        Set<Target> unended = run.transcript().findNodesWithOpenJobs();
        Map<Target, CommandResult> results =
                everywhere.runOnEach(targets, target -> run.runner().stop(target, Origin.runPrefix(run.id())));
        // a silent node may be powered off
        Map<Target, CommandResult> silent = new HashMap<>(results);
        silent.values().removeIf(result -> !Sighting.mayBeOff(result));
        Map<Target, Sighting> seen = silent.isEmpty() ? Map.of() : presenceProbe.ask(silent.keySet(), run.runner());
        List<ProcessStop> stops = new ArrayList<>();
        results.forEach((target, result) -> {
            Instant asked = askedToGoOff.get(target.node());
            stops.add(new ProcessStop(target.node(), result, seen.get(target), asked, unended.contains(target)));
        });
        return stops;
    }

    private List<Target> nodesThatMayBeOn(Run run) {
        Set<String> off = new HashSet<>(run.memory().get(NodeMemos.OFF));
        stacks.forEach(stack -> off.addAll(stack.nodesSwitchedOff(run.id())));
        return run.transcript().targets().stream()
                .filter(target -> !off.contains(target.node()))
                .toList();
    }
}
