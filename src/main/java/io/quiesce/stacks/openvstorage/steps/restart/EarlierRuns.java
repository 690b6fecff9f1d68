package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.FlushedVolumes;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.PastShutdown;
import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.CopyCode;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Tells the plan of a restart what earlier runs know about volumes and guests. */
@Component
record EarlierRuns(
        ShutdownRecords records, Plans plans, FlushedVolumes flushed, Battery battery, AutostartGuard autostart) {

    /** Returns the volumes that had no owner at the shutdown, if a node comes back now that was missing then. */
    Set<String> findReturningVolumes(Cluster cluster, PastShutdown before, Set<String> staysOff) {
        Optional<ShutdownPreflightResult> found =
                plans.find(before.run()).filter(any -> !before.isPartial()).map(EarlierRuns::asShutdown);
        if (found.isEmpty()
                || OpenVStorage.storageNodes(cluster).stream()
                        .allMatch(node ->
                                staysOff.contains(node) || found.get().roles().containsKey(node))) {
            return Set.of();
        }
        Map<String, String> owners = flushed.findOwners(cluster.name());
        Set<String> broken = found.get().plan().notFlushed().stream()
                .filter(volume -> !VolumeState.of(volume.state()).lacksOwner())
                .map(ShutdownPlan.Unflushed::volume)
                .collect(Collectors.toSet());
        return before.known().stream()
                .filter(key -> cluster.vpools().stream().anyMatch(vpool -> key.startsWith(vpool.name() + "/")))
                .filter(key -> !broken.contains(key) && !staysOff.contains(owners.getOrDefault(key, "")))
                .collect(Collectors.toSet());
    }

    /** Returns the node of each volume that was flushed when a run powered that node off. */
    Map<String, String> findFlushedOwners(Cluster cluster) {
        return flushed.findOwners(cluster.name());
    }

    /** Says what was flushed and what was not, if the last run was a shutdown on battery that did not finish. */
    List<Finding> describeUnfinishedShutdown(ClusterLock lock) {
        Optional<StoredPlan> last = plans.findLastApproved(lock.cluster(), lock.runId())
                .filter(plan -> battery.wasBatteryShutdown(plan.runId()));
        ShutdownRecord record =
                last.map(plan -> records.findByRun(plan.runId())).orElse(ShutdownRecord.EMPTY);
        if (record.equals(ShutdownRecord.EMPTY) || record.isWhole()) {
            return List.of();
        }
        ShutdownPlan plan = asShutdown(last.orElseThrow()).plan();
        List<Finding> findings = new ArrayList<>();
        record.progress().lastOwners(plan).keySet().stream()
                .collect(Collectors.groupingBy(
                        record.progress().inBackend()::contains,
                        Collectors.mapping(key -> plan.disks().getOrDefault(key, key), Collectors.toList())))
                .forEach((isFlushed, disks) -> findings.add(
                        isFlushed
                                ? Finding.informs(plan.cluster(), RestartCode.FLUSHED_ON_BATTERY, disks)
                                : Finding.needsConsent(plan.cluster(), RestartCode.NOT_FLUSHED_ON_BATTERY, disks)));
        return findings;
    }

    /** Warns of the copies of the guests that the run is to start, or that libvirt starts when their node boots. */
    List<Finding> findSecondCopies(Run run, RestartPlan plan, List<String> answering) {
        List<MachineToStop> recorded = records.lastSeenGuests(plan.cluster());
        List<String> booting = Stream.concat(plan.masters().stream(), plan.extras().stream())
                .filter(node -> !answering.contains(node))
                .toList();
        Set<String> shutDown = records.findStoppingRuns(plan.cluster()).keySet();
        List<MachineToStop> atBoot = new ArrayList<>(autostart.findGuests(plan.cluster(), booting));
        // an older run may know the guests of a node that has crashed
        recorded.stream()
                .filter(guest -> booting.contains(guest.node()) && !shutDown.contains(guest.node()))
                .forEach(atBoot::add);
        GuestCopies copies = new GuestCopies(
                AutostartGuard.listGuests(run, answering),
                Stream.concat(recorded.stream(), atBoot.stream()).toList(),
                run.cluster().vpools());
        List<Finding> findings = new ArrayList<>(CopyCode.find(plan.cluster(), copies, plan.machines()));
        for (Copy copy : copies.findAtBoot(atBoot)) {
            MachineToStart guest = copy.guest();
            findings.add(
                    copy.isSameGuest() && shutDown.contains(guest.node())
                            ? Finding.needsConsent(guest.node(), CopyCode.STARTS_AT_BOOT, guest.name(), copy.phrase())
                            : Finding.needsConsent(
                                    guest.node(),
                                    RestartCode.AUTOSTART_RUNS_ELSEWHERE,
                                    guest.name(),
                                    copy.other().node()));
        }
        return findings;
    }

    /** Returns those of the plan's guests that OpenStack manages. */
    List<MachineToStop> findOfOpenStack(RestartPlan plan) {
        return records.lastSeenGuests(plan.cluster()).stream()
                .filter(guest -> guest.openStack() && plan.machines().contains(guest.toStart()))
                .toList();
    }

    private static ShutdownPreflightResult asShutdown(StoredPlan plan) {
        return plan.document().stackPlan(ShutdownPreflightResult.class);
    }
}
