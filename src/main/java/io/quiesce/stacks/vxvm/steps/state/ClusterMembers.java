package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.StartState;
import io.quiesce.stacks.vxvm.probes.MemberProbe;
import io.quiesce.stacks.vxvm.probes.OpenVolumes;
import io.quiesce.stacks.vxvm.probes.RecoveredBlocks;
import io.quiesce.stacks.vxvm.probes.StartProbe;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Probes the nodes of a VxVM cluster in parallel. Unparseable output yields "not read" instead of an exception. */
public record ClusterMembers(Run run) {

    /** All nodes of the inventory, by name. */
    public Map<String, Reading<Member>> probeAll() {
        Cluster cluster = run.cluster();
        return probeEach(cluster.name(), cluster.nodeNames());
    }

    /** Like {@link #probeAll}, without the nodes that the run has left out. */
    public Map<String, Reading<Member>> probeRemaining() {
        return probeEach(run.clusterName(), RunScope.of(run).remainingNodes(NodeSelector.ALL));
    }

    public Map<String, Reading<StartState>> startStates(Collection<String> nodes) {
        return probeEach(run.clusterName(), nodes, new StartProbe(run.runner())::read);
    }

    /** Reads the open volumes of these nodes at once. */
    public Map<String, Reading<VolumeUsage>> readVolumeUsage(Collection<String> nodes) {
        return probeEach(run.clusterName(), nodes, this::readVolumeUsage);
    }

    public Reading<Member> probe(Target node) {
        Reading<Member> probed = Reading.readable(() -> new MemberProbe(run.runner()).read(node));
        return withDiskGroupsResolved(node.cluster(), Map.of(node.node(), probed))
                .getOrDefault(node.node(), probed);
    }

    /** Reads which shared volumes are open on the node. A nested mount that VCS unmounts itself is no holder. */
    public Reading<VolumeUsage> readVolumeUsage(Target node) {
        return Reading.readable(() -> new OpenVolumes(run.runner()).read(node, name -> isPrivate(node, name)))
                .map(open -> open.hasSubmounts() ? open.withoutSubmounts(mountPointsOfVcs(node)) : open);
    }

    private List<String> mountPointsOfVcs(Target node) {
        return probe(node).asOptional().stream()
                .flatMap(member -> member.vcs().stream()
                        .flatMap(vcs -> vcs.groups().stream())
                        .filter(group -> group.mayRunOn(member.host()) && !group.isOffline(member.host())))
                .flatMap(group -> group.mountPoints().stream())
                .toList();
    }

    private boolean isPrivate(Target node, String diskGroup) {
        return probe(node).asOptional().stream()
                .flatMap(member -> member.groups().stream())
                .anyMatch(group -> group.name().equals(diskGroup) && !group.shared());
    }

    /** Probes the given nodes and returns the results by name. An empty collection is allowed. */
    public Map<String, Reading<Member>> probeEach(String cluster, Collection<String> nodes) {
        return withDiskGroupsResolved(cluster, probeEach(cluster, nodes, new MemberProbe(run.runner())::read));
    }

    /** See {@link MemberProbe#readStorage}. */
    public Map<String, Reading<Member>> probeStorage(String cluster, Collection<String> nodes) {
        return withDiskGroupsResolved(cluster, probeEach(cluster, nodes, new MemberProbe(run.runner())::readStorage));
    }

    /** Probes the rest of the cluster too if a node has a disabled disk group, to learn whether that is shared. */
    private Map<String, Reading<Member>> withDiskGroupsResolved(String cluster, Map<String, Reading<Member>> members) {
        Map<String, Member> all = Member.answeredAmong(members);
        if (all.values().stream().noneMatch(Member::hasGroupInDoubt)) {
            return members;
        }
        List<String> rest =
                new ArrayList<>(run.findCluster().map(Cluster::nodeNames).orElse(List.of()));
        rest.removeAll(members.keySet());
        all.putAll(Member.answeredAmong(probeEach(cluster, rest, new MemberProbe(run.runner())::readStorage)));
        Map<String, Reading<Member>> resolved = new TreeMap<>(members);
        resolved.replaceAll((node, probed) -> probed.map(member -> member.withDiskGroupsResolved(all.values())));
        return resolved;
    }

    public Map<String, Reading<Membership>> memberships(String cluster, Collection<String> nodes) {
        return probeEach(cluster, nodes, new MemberProbe(run.runner())::membership);
    }

    /** Returns the number of recovered blocks by node and disk group. Omits nodes that cannot be read. */
    public Map<String, Map<String, Long>> recoveredBlocks(String cluster, Collection<String> nodes) {
        Map<String, Map<String, Long>> counts = new TreeMap<>();
        probeEach(cluster, nodes, new RecoveredBlocks(run.runner())::read)
                .forEach((node, reading) -> reading.asOptional().ifPresent(blocks -> counts.put(node, blocks)));
        return counts;
    }

    /** Asks each node whether it has a cluster file system mounted at {@code point}. */
    public Map<String, Reading<Boolean>> mounted(String cluster, Collection<String> nodes, String point) {
        return probeEach(cluster, nodes, target -> new Mounts(run.runner()).isMounted(target, point));
    }

    /** Asks each node at which points it has cluster file systems mounted. */
    public Map<String, Reading<List<String>>> clusterMounts(String cluster, Collection<String> nodes) {
        return probeEach(cluster, nodes, new Mounts(run.runner())::clusterPoints);
    }

    private <T> Map<String, Reading<T>> probeEach(
            String cluster, Collection<String> nodes, Function<Target, Reading<T>> probe) {
        Map<String, Reading<T>> readings = new TreeMap<>();
        run.nodes(Target.listOf(cluster, nodes))
                .ifAny()
                .read(probe)
                .forEach((target, reading) -> readings.put(target.node(), reading));
        return readings;
    }
}
