package io.quiesce.stacks.openvstorage.shutdown;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.stacks.openvstorage.node.Framework;
import io.quiesce.stacks.openvstorage.node.FrameworkProbe;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.rabbitmq.RabbitState;
import io.quiesce.stacks.openvstorage.volumes.Dtl;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether the other nodes can do without one node. The plan asks this, and so does each step that disrupts the
 * node. A check that cannot be completed blocks. Pure.
 *
 * <p>If another node does not answer, that needs consent. It blocks only if it endangers a quorum or a transaction log.
 */
public final class Obstacles {

    private final Survey survey;
    private final Target server;
    private final List<Finding> findings = new ArrayList<>();

    private Obstacles(Survey survey, Target server) {
        this.survey = survey;
        this.server = server;
    }

    /**
     * Returns the findings, the most severe first.
     *
     * @param quorum the verdict for this node from a live count of the Arakoon members
     * @param ownedBefore the keys of the node's volumes in the plan. Once its volumedriver is down, nobody reports them
     */
    public static List<Finding> of(Survey survey, Target server, QuorumVerdict quorum, Set<String> ownedBefore) {
        VolumeSample sample = survey.volumeSample();
        Set<String> owned = new TreeSet<>(ownedBefore);
        owned.removeAll(sample.holders().keySet());
        survey.ownVolumes(server).volumes().stream()
                .filter(Volume::takesWrites)
                .map(Volume::key)
                .forEach(owned::add);

        Obstacles rules = new Obstacles(survey, server);
        rules.checkOtherNodesAnswer();
        rules.checkTransactionLogs(sample, owned);
        rules.checkQuorum(quorum);
        rules.checkMembersAreKnown();
        rules.checkBrokers();
        rules.checkBackend();
        rules.findings.addAll(new Dependants(survey, server, owned).findings());
        return rules.findings.stream().sorted().distinct().toList();
    }

    private void checkOtherNodesAnswer() {
        NodeReadings.failures(survey.nodes()).forEach((target, why) -> {
            if (!target.equals(server)) {
                findings.add(needsConsent(target.node(), ServerCode.OTHER_NODE_UNREAD, why)
                        .ofKind("silent"));
            }
        });
    }

    /** Blocks if the volumes of other nodes may depend on this node's copy of their latest writes. */
    private void checkTransactionLogs(VolumeSample sample, Set<String> owned) {
        Dtl dtl = Dtl.of(sample, server);
        List<Volume> silent = dtl.silent().stream()
                .filter(volume -> !owned.contains(volume.key()))
                .toList();
        if (!silent.isEmpty()) {
            findings.add(onlyCopy(names(silent), silentOwners()));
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

    private void checkQuorum(QuorumVerdict quorum) {
        findings.add(QuorumGuard.finding(quorum, server.node()));
        if (quorum instanceof QuorumVerdict.Allowed allowed
                && !allowed.unproved().isEmpty()) {
            findings.add(needsConsent(server.node(), ServerCode.ARAKOON_TOO_OLD, new TreeSet<>(allowed.unproved())));
        }
    }

    /**
     * Blocks if the member list of an Arakoon cluster is unreadable, because the quorum might then be miscounted. One
     * master with a readable list is enough.
     */
    private void checkMembersAreKnown() {
        Set<String> known = Framework.merge(survey.facts().values()).clusters().keySet();
        survey.facts().forEach((node, facts) -> facts.arakoonClusters().stream()
                .filter(cluster -> !known.contains(cluster))
                .flatMap(cluster -> FrameworkProbe.whyUnreadable(facts, cluster).stream())
                .forEach(why -> findings.add(blocks(node.node(), ShutdownCode.ARAKOON_UNREAD, why))));
    }

    private void checkBrokers() {
        if (survey.rabbit().containsKey(server) && !hasAnotherBroker()) {
            findings.add(blocks(server.node(), RebootCode.LAST_BROKER));
        }
    }

    private void checkBackend() {
        if (survey.holdsDisks(server) && !silentBackends().isEmpty()) {
            findings.add(blocks(server.node(), RebootCode.BACKEND_MISSING, silentBackends()));
        } else if (survey.holdsDisks(server) && !hasOtherDisks()) {
            findings.add(blocks(server.node(), RebootCode.LAST_BACKEND));
        }
    }

    private boolean hasAnotherBroker() {
        return NodeReadings.answers(survey.rabbit()).entrySet().stream()
                .anyMatch(broker ->
                        !broker.getKey().equals(server) && broker.getValue() instanceof RabbitState.Answering);
    }

    private boolean hasOtherDisks() {
        return survey.disks().entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(server) && other.getValue().containsValue(MountStatus.MOUNTED));
    }

    private List<String> silentBackends() {
        return survey.cluster().nodes(OpenVStorage.BACKEND).stream()
                .map(backend -> new Target(server.cluster(), backend.name()))
                .filter(backend ->
                        !backend.equals(server) && survey.factsOf(backend).isEmpty())
                .map(Target::node)
                .toList();
    }
}
