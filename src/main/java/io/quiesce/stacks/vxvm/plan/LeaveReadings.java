package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The probe results that are collected before a node leaves.
 *
 * @param node the inventory name of the leaving node
 * @param leaving the probe result of that node
 * @param volumeUsage the shared volumes that are open on that node
 * @param others the probe results of the other inventory nodes, by name
 * @param later each node's membership a moment later; this second sample shows whether the cluster is quiet
 * @param running the inventory's applications that run on the node
 * @param unknown the applications whose status could not be read, each with the reason
 * @param claims the programs and exports of the resources of VCS, as far as it tells them
 */
public record LeaveReadings(
        String node,
        Reading<Member> leaving,
        Reading<VolumeUsage> volumeUsage,
        Map<String, Reading<Member>> others,
        Map<String, Reading<Membership>> later,
        Set<String> running,
        Map<String, String> unknown,
        ResourceClaims claims) {

    public LeaveReadings {
        others = Map.copyOf(others);
        later = Map.copyOf(later);
        running = Set.copyOf(running);
        unknown = Map.copyOf(unknown);
    }

    /** Returns the probe results of all nodes, the leaving one too. */
    public Map<String, Reading<Member>> readings() {
        Map<String, Reading<Member>> readings = new TreeMap<>(others);
        readings.put(node, leaving);
        return readings;
    }

    List<ClusterMount> mounts() {
        return volumeUsage.asOptional().map(VolumeUsage::mounts).orElse(List.of());
    }
}
