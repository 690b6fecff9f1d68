package io.quiesce.stacks.openvstorage.shutdown;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Makes the pre-flight findings for stopping one node while the cluster keeps working. A blocking finding keeps the
 * node online. Pure.
 */
public final class ServerFindings {

    private final Survey survey;
    private final Target server;
    private final List<Finding> findings = new ArrayList<>();

    private ServerFindings(Survey survey, Target server) {
        this.survey = survey;
        this.server = server;
    }

    /**
     * All findings, the most severe first.
     *
     * @param stopMachines whether the node's virtual machines may be stopped; if not, a running guest blocks
     * @param quorum the verdict for this node from a live count of the Arakoon members
     */
    public static List<Finding> of(Survey survey, Target server, boolean stopMachines, QuorumVerdict quorum) {
        ServerFindings rules = new ServerFindings(survey, server);
        rules.findings.addAll(SurveyFindings.about(survey, server));
        rules.checkRole();
        if (!stopMachines) {
            rules.checkNoMachineRuns();
        }
        rules.countOwnVolumes();
        rules.findings.addAll(Obstacles.of(survey, server, quorum, Set.of()));
        return rules.findings.stream().sorted().distinct().toList();
    }

    private void checkRole() {
        if (survey.factsOf(server).stream().anyMatch(facts -> facts.hasRole(OpenVStorage.BACKEND))) {
            findings.add(blocks(server.node(), ServerCode.BACKEND_NODE));
        }
    }

    private void checkNoMachineRuns() {
        List<String> running =
                survey.machinesToStop(server).stream().map(VirtualMachine::name).toList();
        if (!running.isEmpty()) {
            findings.add(blocks(server.node(), ServerCode.VMS_RUN, running));
        }
    }

    /**
     * Notes how many volumes stop with the node. An Edge client may reconnect to another node, which then takes its
     * volume over.
     */
    private void countOwnVolumes() {
        long owned = survey.ownVolumes(server).volumes().stream()
                .filter(Volume::takesWrites)
                .count();
        if (owned > 0) {
            ServerCode code =
                    survey.edgeClients(server).isEmpty() ? ServerCode.VOLUMES_STOP : ServerCode.VOLUMES_MAY_MOVE;
            findings.add(informs(server.node(), code, owned));
        }
    }
}
