package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.node.FrameworkConfiguration;
import io.quiesce.stacks.openvstorage.node.FrameworkProbe;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.node.RabbitState;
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
public final class NodeStopObstacles {

    private final PreflightReadings preflight;
    private final Target nodeToStop;
    private final List<Finding> findings = new ArrayList<>();

    private NodeStopObstacles(PreflightReadings preflight, Target nodeToStop) {
        this.preflight = preflight;
        this.nodeToStop = nodeToStop;
    }

    /**
     * Returns the findings, the most severe first.
     *
     * @param quorum the verdict for this node from a live count of the Arakoon members
     * @param ownedBefore the keys of the node's volumes in the plan. Once its volumedriver is down, nobody reports them
     */
    public static List<Finding> find(
            PreflightReadings preflight, Target nodeToStop, QuorumVerdict quorum, Set<String> ownedBefore) {
        VolumeSample sample = preflight.volumeSample();
        Set<String> owned = new TreeSet<>(ownedBefore);
        owned.removeAll(sample.holders().keySet());
        preflight.ownVolumes(nodeToStop).volumes().stream()
                .filter(Volume::takesWrites)
                .map(Volume::key)
                .forEach(owned::add);

        NodeStopObstacles rules = new NodeStopObstacles(preflight, nodeToStop);
        rules.checkOtherNodesAnswer();
        rules.checkTransactionLogs(sample, owned);
        rules.checkQuorum(quorum);
        rules.checkMembersAreKnown();
        rules.checkBrokers();
        rules.checkBackend();
        rules.findings.addAll(new Dependants(preflight, nodeToStop, owned).findings());
        return rules.findings.stream().sorted().distinct().toList();
    }

    private void checkOtherNodesAnswer() {
        NodeReadings.failures(preflight.nodes()).forEach((target, why) -> {
            if (!target.equals(nodeToStop)) {
                findings.add(needsConsent(target.node(), NodeStopCode.OTHER_NODE_UNREAD, why)
                        .withKind("silent"));
            }
        });
    }

    /** Blocks if the volumes of other nodes may depend on this node's copy of their latest writes. */
    private void checkTransactionLogs(VolumeSample sample, Set<String> owned) {
        Dtl dtl = Dtl.of(sample.without(preflight.flushed()), nodeToStop);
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
            findings.add(blocks(nodeToStop.node(), NodeStopCode.SECOND_COPY_UNKNOWN, dtl.notListed()));
        }
    }

    private Finding onlyCopy(List<String> volumes, List<String> owners) {
        if (owners.isEmpty()) {
            return blocks(nodeToStop.node(), NodeStopCode.ONLY_COPY, nodeToStop.node(), volumes);
        }
        boolean allOff = preflight.off().stream().map(Target::node).toList().containsAll(owners);
        NodeStopCode code = allOff ? NodeStopCode.ONLY_COPY_OWNERS_OFF : NodeStopCode.ONLY_COPY_OWNERS_SILENT;
        return blocks(nodeToStop.node(), code, nodeToStop.node(), volumes, owners);
    }

    private Finding noSecondCopy(List<String> volumes, List<String> owners) {
        return owners.isEmpty()
                ? blocks(nodeToStop.node(), NodeStopCode.NO_SECOND_COPY, volumes)
                : blocks(nodeToStop.node(), NodeStopCode.NO_SECOND_COPY_OWNERS_SILENT, volumes, owners);
    }

    private List<String> names(List<Volume> volumes) {
        Map<String, String> disks = preflight.diskNames();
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
        return preflight.cluster().nodes().stream()
                .filter(node -> !node.roles().equals(Set.of(OpenVStorage.BACKEND)))
                .map(node -> new Target(preflight.cluster().name(), node.name()))
                .filter(target ->
                        !target.equals(nodeToStop) && preflight.factsOf(target).isEmpty())
                .map(Target::node)
                .toList();
    }

    private void checkQuorum(QuorumVerdict quorum) {
        findings.add(QuorumGuard.finding(quorum, nodeToStop.node()));
        if (quorum instanceof QuorumVerdict.Allowed allowed
                && !allowed.unproved().isEmpty()) {
            findings.add(
                    needsConsent(nodeToStop.node(), NodeStopCode.ARAKOON_TOO_OLD, new TreeSet<>(allowed.unproved())));
        }
    }

    /**
     * Blocks if the member list of an Arakoon cluster is unreadable, because the quorum might then be miscounted. One
     * master with a readable list is enough.
     */
    private void checkMembersAreKnown() {
        Set<String> known = FrameworkConfiguration.merge(preflight.facts().values())
                .clusters()
                .keySet();
        preflight
                .facts()
                .forEach((node, facts) -> facts.arakoonClusters().stream()
                        .filter(cluster -> !known.contains(cluster))
                        .flatMap(cluster -> FrameworkProbe.whyUnreadable(facts, cluster).stream())
                        .forEach(why -> findings.add(blocks(node.node(), ShutdownCode.ARAKOON_UNREAD, why))));
    }

    private void checkBrokers() {
        if (preflight.rabbit().containsKey(nodeToStop) && !hasAnotherBroker()) {
            findings.add(blocks(nodeToStop.node(), RebootCode.LAST_BROKER));
        }
    }

    private void checkBackend() {
        if (preflight.holdsDisks(nodeToStop) && !silentBackends().isEmpty()) {
            findings.add(blocks(nodeToStop.node(), RebootCode.BACKEND_MISSING, silentBackends()));
        } else if (preflight.holdsDisks(nodeToStop) && !hasOtherDisks()) {
            findings.add(blocks(nodeToStop.node(), RebootCode.LAST_BACKEND));
        }
    }

    private boolean hasAnotherBroker() {
        return NodeReadings.answers(preflight.rabbit()).entrySet().stream()
                .anyMatch(broker ->
                        !broker.getKey().equals(nodeToStop) && broker.getValue() instanceof RabbitState.Answering);
    }

    private boolean hasOtherDisks() {
        return preflight.disks().entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(nodeToStop) && other.getValue().containsValue(MountStatus.MOUNTED));
    }

    private List<String> silentBackends() {
        return preflight.cluster().nodes(OpenVStorage.BACKEND).stream()
                .map(backend -> new Target(nodeToStop.cluster(), backend.name()))
                .filter(backend -> !backend.equals(nodeToStop)
                        && preflight.factsOf(backend).isEmpty())
                .map(Target::node)
                .toList();
    }
}
