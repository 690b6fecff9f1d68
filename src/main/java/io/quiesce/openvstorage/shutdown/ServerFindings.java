package io.quiesce.openvstorage.shutdown;

import static io.quiesce.plan.Finding.blocks;
import static io.quiesce.plan.Finding.informs;
import static io.quiesce.plan.Finding.needsConsent;

import io.quiesce.command.Target;
import io.quiesce.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.openvstorage.node.NodeReadings;
import io.quiesce.openvstorage.node.OpenVStorage;
import io.quiesce.openvstorage.vms.VirtualMachine;
import io.quiesce.openvstorage.volumes.Dtl;
import io.quiesce.openvstorage.volumes.Volume;
import io.quiesce.openvstorage.volumes.VolumeState;
import io.quiesce.plan.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Derives from a survey the findings for stopping one server while the cluster keeps working. A blocking finding keeps
 * the server online. A check that cannot be completed blocks. Pure.
 *
 * <p>If another node does not answer, that needs consent. It blocks only if it endangers a quorum or a transaction log.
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
     * All findings, the gravest first.
     *
     * @param stopMachines whether the server's virtual machines may be stopped; if not, a running machine blocks
     * @param quorum the verdict for this server from a live count of the Arakoon members
     */
    public static List<Finding> of(Survey survey, Target server, boolean stopMachines, QuorumVerdict quorum) {
        ServerFindings rules = new ServerFindings(survey, server);
        rules.findings.addAll(SurveyFindings.about(survey, server));
        rules.checkRole();
        if (!stopMachines) {
            rules.checkNoMachineRuns();
        }
        rules.checkOtherNodesAnswer();
        rules.checkTransactionLogs();
        rules.countOwnVolumes();
        rules.checkQuorum(quorum);
        return rules.findings.stream().sorted().distinct().toList();
    }

    /** Only the findings about transaction logs that may depend on the server. All of them block. */
    static List<Finding> ofTransactionLogs(Survey survey, Target server) {
        ServerFindings rules = new ServerFindings(survey, server);
        rules.checkTransactionLogs();
        return rules.findings;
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

    private void checkOtherNodesAnswer() {
        NodeReadings.failures(survey.nodes()).forEach((target, why) -> {
            if (!target.equals(server)) {
                findings.add(needsConsent(target.node(), ServerCode.OTHER_NODE_UNREAD, why)
                        .ofKind("silent"));
            }
        });
    }

    /** Blocks if the volumes of other nodes may depend on this server's copy of their latest writes. */
    private void checkTransactionLogs() {
        Dtl dtl = Dtl.of(survey.volumeSample(), server);
        if (!dtl.silent().isEmpty()) {
            findings.add(onlyCopy(names(dtl.silent()), silentOwners()));
        }
        if (!dtl.behind().isEmpty()) {
            findings.add(noSecondCopy(names(dtl.behind()), silentOwners()));
        }
        if (!dtl.notListed().isEmpty()) {
            findings.add(blocks(server.node(), ServerCode.SECOND_COPY_UNKNOWN, dtl.notListed()));
        }
    }

    private Finding onlyCopy(List<String> volumes, List<String> owners) {
        if (owners.isEmpty()) {
            return blocks(server.node(), ServerCode.ONLY_COPY, server.node(), volumes);
        }
        boolean allOff = survey.off().stream().map(Target::node).toList().containsAll(owners);
        ServerCode code = allOff ? ServerCode.ONLY_COPY_OWNERS_OFF : ServerCode.ONLY_COPY_OWNERS_SILENT;
        return blocks(server.node(), code, server.node(), volumes, owners);
    }

    private Finding noSecondCopy(List<String> volumes, List<String> owners) {
        return owners.isEmpty()
                ? blocks(server.node(), ServerCode.NO_SECOND_COPY, volumes)
                : blocks(server.node(), ServerCode.NO_SECOND_COPY_OWNERS_SILENT, volumes, owners);
    }

    private List<String> names(List<Volume> volumes) {
        Map<String, String> disks = survey.diskNames();
        return volumes.stream()
                .map(volume -> disks.getOrDefault(volume.key(), volume.key()) + trouble(volume))
                .toList();
    }

    private static String trouble(Volume volume) {
        VolumeState state = volume.state();
        String error = volume.why().map(why -> ": " + why).orElse("");
        return state.stuck() && state.local() ? " (" + state.word() + error + ")" : "";
    }

    /** The nodes that may own volumes and do not answer. */
    private List<String> silentOwners() {
        return survey.cluster().nodes().stream()
                .filter(node -> !node.roles().equals(Set.of(OpenVStorage.BACKEND)))
                .map(node -> new Target(survey.cluster().name(), node.name()))
                .filter(target ->
                        !target.equals(server) && survey.factsOf(target).isEmpty())
                .map(Target::node)
                .toList();
    }

    /** The clients of the Edge protocol may turn to another node, which then takes the volume over. */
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

    private void checkQuorum(QuorumVerdict quorum) {
        findings.add(QuorumGuard.finding(quorum, server.node()));
        if (quorum instanceof QuorumVerdict.Allowed allowed
                && !allowed.unproved().isEmpty()) {
            findings.add(needsConsent(server.node(), ServerCode.ARAKOON_TOO_OLD, new TreeSet<>(allowed.unproved())));
        }
    }
}
