package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Makes the pre-flight findings for stopping one node while the cluster keeps working. A blocking finding keeps the
 * node online. Pure.
 */
public final class NodeStopFindings {

    private final PreflightReadings preflight;
    private final Target node;
    private final List<Finding> findings = new ArrayList<>();

    private NodeStopFindings(PreflightReadings preflight, Target node) {
        this.preflight = preflight;
        this.node = node;
    }

    /**
     * All findings, the most severe first.
     *
     * @param stopMachines whether the node's virtual machines may be stopped; if not, a running guest blocks
     * @param quorum the verdict for this node from a live count of the Arakoon members
     */
    public static List<Finding> find(
            PreflightReadings preflight, Target node, boolean stopMachines, QuorumVerdict quorum) {
        NodeStopFindings rules = new NodeStopFindings(preflight, node);
        rules.findings.addAll(ShutdownFindings.findForNode(preflight, node));
        rules.checkRole();
        if (!stopMachines) {
            rules.checkNoMachineRuns();
        }
        rules.countOwnVolumes();
        rules.findings.addAll(NodeStopObstacles.find(preflight, node, quorum, Set.of()));
        return rules.findings.stream().sorted().distinct().toList();
    }

    private void checkRole() {
        if (preflight.factsOf(node).stream().anyMatch(facts -> facts.hasRole(OpenVStorage.BACKEND))) {
            findings.add(blocks(node.node(), NodeStopCode.BACKEND_NODE));
        }
    }

    private void checkNoMachineRuns() {
        List<String> running = preflight.machinesToStop(node).stream()
                .map(VirtualMachine::name)
                .toList();
        if (!running.isEmpty()) {
            findings.add(blocks(node.node(), NodeStopCode.VMS_RUN, running));
        }
    }

    /**
     * Notes how many volumes stop with the node. An Edge client may reconnect to another node, which then takes its
     * volume over.
     */
    private void countOwnVolumes() {
        long owned = preflight.ownVolumes(node).volumes().stream()
                .filter(Volume::takesWrites)
                .count();
        if (owned > 0) {
            NodeStopCode code =
                    preflight.edgeClients(node).isEmpty() ? NodeStopCode.VOLUMES_STOP : NodeStopCode.VOLUMES_MAY_MOVE;
            findings.add(informs(node.node(), code, owned));
        }
    }
}
