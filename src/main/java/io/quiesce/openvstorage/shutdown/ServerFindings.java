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
import io.quiesce.plan.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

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

    private void checkRole() {
        if (survey.factsOf(server).stream().anyMatch(facts -> facts.hasRole(OpenVStorage.BACKEND))) {
            findings.add(blocks(server.node(), ServerSentences.BACKEND_NODE));
        }
    }

    private void checkNoMachineRuns() {
        List<VirtualMachine> running = survey.machinesToStop(server);
        if (!running.isEmpty()) {
            findings.add(blocks(server.node(), ServerSentences.machinesRun(running)));
        }
    }

    private void checkOtherNodesAnswer() {
        NodeReadings.failures(survey.nodes()).forEach((target, why) -> {
            if (!target.equals(server)) {
                findings.add(needsConsent(target.node(), ServerSentences.otherNodeUnread(why))
                        .ofKind("silent"));
            }
        });
    }

    /** Blocks if the volumes of other nodes may depend on this server's copy of their latest writes. */
    private void checkTransactionLogs() {
        Dtl dtl = Dtl.of(survey.volumeSample(), server);
        if (!dtl.silent().isEmpty()) {
            findings.add(blocks(server.node(), ServerSentences.onlyCopy(survey, server, dtl.silent(), silentOwners())));
        }
        if (!dtl.behind().isEmpty()) {
            findings.add(blocks(server.node(), ServerSentences.noSecondCopy(survey, dtl.behind(), silentOwners())));
        }
        if (!dtl.notListed().isEmpty()) {
            findings.add(blocks(server.node(), ServerSentences.secondCopyUnknown(dtl.notListed())));
        }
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
            boolean mayBeTakenOver = !survey.edgeClients(server).isEmpty();
            findings.add(informs(server.node(), ServerSentences.volumesStop(owned, mayBeTakenOver)));
        }
    }

    private void checkQuorum(QuorumVerdict quorum) {
        String text = QuorumGuard.sentence(quorum, server.node());
        if (!(quorum instanceof QuorumVerdict.Allowed allowed)) {
            findings.add(blocks(server.node(), text));
            return;
        }
        findings.add(informs(server.node(), text));
        if (!allowed.unproved().isEmpty()) {
            findings.add(needsConsent(server.node(), ServerSentences.arakoonTooOld(allowed.unproved())));
        }
    }
}
