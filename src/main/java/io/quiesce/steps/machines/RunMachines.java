package io.quiesce.steps.machines;

import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.run.lock.MachineLocks;
import io.quiesce.run.lock.NodeBoots;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Ties a run to the machines that its pre-flight checks saw. */
@Component
record RunMachines(NodeMachines machines, MachineLocks locks, NodeBoots boots, Inventory inventory) {

    /**
     * Stores and locks the machines, and returns the findings about them. Left-out nodes are only locked, since the
     * plan relies on their staying as they are. A repeated check keeps the first boot ids: an approval that is carried
     * over must not accept a reboot.
     */
    List<Finding> saveAndLock(Run run, RunScope scope, List<SeenMachine> seen) {
        String cluster = scope.cluster().name();
        List<SeenMachine> remaining =
                seen.stream().filter(each -> !scope.leaveOut().has(each.node())).toList();
        remaining.forEach(each -> boots.saveIfAbsent(run.id(), each));
        List<NodeMachine> identities =
                remaining.stream().map(SeenMachine::machine).toList();
        machines.save(run.id(), cluster, identities);
        machines.saveBoots(run.id(), remaining);
        List<Finding> findings =
                new ArrayList<>(MachineFindings.check(identities, allNodeNames(), machines.findLastApproved(cluster)));
        Map<String, String> holders = locks.take(run.id(), seen);
        for (SeenMachine each : seen) {
            String holder = holders.get(each.node());
            if (holder != null) {
                findings.add(Finding.blocks(
                                each.node(),
                                IdentityCode.LOCKED_BY_OTHER_RUN,
                                MachineFindings.description(each.machine()),
                                holder)
                        .withKind("machine locked"));
            }
        }
        return findings;
    }

    private List<String> allNodeNames() {
        return inventory.clusters().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(Node::name)
                .toList();
    }
}
