package io.quiesce.steps.lifecycle;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.Sighting;
import io.quiesce.steps.support.StackSupport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Record state of nodes",
        version = 2,
        text = "Notes in the run whether each node is up, down or unknown.",
        sets = {
            @Described.Sets(name = "nodeStates", text = "the state of each node, by its name"),
            @Described.Sets(name = "mayBeOff", text = "true if a node that the run has shut down no longer answers")
        },
        raisesStepFailed = false)
@Component
record ReportNodeStates(
        ClusterLocks locks,
        Inventory inventory,
        PresenceProbe presenceProbe,
        List<StackSupport> stacks,
        OutstandingItems outstandingItems,
        OpenChangeProbe openChanges)
        implements Step {

    @Override
    public Outcome run(Run run) {
        Map<Target, Sighting> seen = probe(run);
        Map<String, String> states = new TreeMap<>();
        for (Target target : run.transcript().targets()) {
            states.put(target.node(), "no longer in the inventory, so its state was not checked");
        }
        seen.forEach((target, sighting) -> states.put(target.node(), sighting.state()));
        states.forEach((node, state) -> run.note(node + " is " + state));
        Map<String, NodePresence> presences = new TreeMap<>();
        seen.forEach((target, sighting) -> presences.put(target.node(), presence(sighting)));
        saveOutstandingItems(run, presences);
        if (!presences.isEmpty()) {
            openChanges.refresh(run, nodesThatAre(NodePresence.UP, presences));
        }
        Set<String> asked = run.transcript().powerOffRequests().keySet();
        boolean mayBeOff = presences.entrySet().stream()
                .anyMatch(node -> asked.contains(node.getKey()) && node.getValue() != NodePresence.UP);
        return Outcome.done(Map.of("mayBeOff", mayBeOff), Map.of("nodeStates", states));
    }

    private void saveOutstandingItems(Run run, Map<String, NodePresence> presences) {
        outstandingItems.save(run.id(), OutstandingKind.NODES_OFF, nodesThatAre(NodePresence.DOWN, presences));
        outstandingItems.save(run.id(), OutstandingKind.NODES_SILENT, nodesThatAre(NodePresence.UNKNOWN, presences));
        List<String> guestsOff = new ArrayList<>();
        stacks.forEach(stack -> guestsOff.addAll(stack.findGuestsThatAreOff(run, presences)));
        outstandingItems.save(run.id(), OutstandingKind.MACHINES_OFF, guestsOff);
    }

    /** Returns an empty map if the run never took the cluster lock, or if its cluster has left the inventory. */
    private Map<Target, Sighting> probe(Run run) {
        List<Target> targets = locks.findHeldByRun(run.id())
                .flatMap(lock -> inventory.cluster(lock.cluster()))
                .map(RunScope::allTargets)
                .orElse(List.of());
        return targets.isEmpty() ? Map.of() : presenceProbe.ask(targets, run.runner());
    }

    /** Counts a node as up only if it answers. A node that has power may hang or be shutting down. */
    private static NodePresence presence(Sighting sighting) {
        if (sighting.answers()) {
            return NodePresence.UP;
        }
        return sighting.isDown() ? NodePresence.DOWN : NodePresence.UNKNOWN;
    }

    private static List<String> nodesThatAre(NodePresence presence, Map<String, NodePresence> presences) {
        return presences.keySet().stream()
                .filter(node -> presences.get(node) == presence)
                .toList();
    }
}
