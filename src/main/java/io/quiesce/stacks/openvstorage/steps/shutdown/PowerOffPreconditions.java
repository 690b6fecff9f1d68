package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.EARLIER_NODE_UP;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.PlannedFlush;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether nodes may be powered off. Their volumes must be flushed, the run's snapshots deleted, the guests
 * stopped and the earlier nodes down, except for what people have knowingly left out. The result does not depend on
 * which diagram or request led to the power-off. The first flush is checked only until a node has been asked to go off,
 * and the deletion of snapshots only until a master is off. Pure.
 *
 * @param plan the approved plan
 * @param record the progress of the run
 * @param leftOut the nodes, vPools and volumes (as {@code vpool/id}) that people decided to go on without
 */
record PowerOffPreconditions(ShutdownPlan plan, ShutdownRecord record, Set<String> leftOut) {

    PowerOffPreconditions {
        leftOut = Set.copyOf(leftOut);
    }

    static PowerOffPreconditions of(ShutdownPlan plan, ShutdownRecord record, Participants run) {
        Set<String> leftOut = run.exemptFrom(RunPart.POWER_OFF_CHECKS);
        // a skip excuses only nodes: a volume or a vPool needs the consent of two people
        leftOut.removeIf(name -> name.contains("/"));
        leftOut.removeAll(plan.pools().stream().map(PoolToFlush::vpool).toList());
        leftOut.addAll(plan.leftOut());
        return new PowerOffPreconditions(plan, record, leftOut);
    }

    /** Returns the first unmet precondition; empty if the nodes may be powered off. */
    Optional<Failure> findFirstUnmet(BeforePowerOff seen) {
        return unfinishedFlush(seen)
                .or(() -> undeletedSnapshots(seen))
                .or(() -> arrivingSnapshots(seen))
                .or(() -> runningMachines(seen))
                .or(this::writesSinceFlush)
                .or(() -> earlierNodesStillUp(seen.earlier()));
    }

    /** Whether the first obstacle is a snapshot that is still uploading. That clears by itself within minutes. */
    boolean mayClearByWaiting(BeforePowerOff seen) {
        Optional<Failure> arriving = arrivingSnapshots(seen);
        return arriving.isPresent() && findFirstUnmet(seen).equals(arriving);
    }

    /** Reading the state of a volume needs Arakoon, and Arakoon needs a majority of the masters. */
    boolean canVolumesBeAsked() {
        long off = mastersOff();
        // count from the record too: a master that was left out of the plan still answers
        long masters = record.roles().values().stream()
                .filter(OpenVStorage.MASTER.word()::equals)
                .count();
        return off == 0 || 2 * off < Math.max(masters, plan.masters().size());
    }

    /** Returns the volumes that later runs may count as flushed; none if the node's checks were waived. */
    Set<String> flushedOn(String node) {
        return leftOut.contains(node) ? Set.of() : record.progress().flushedOn(Set.of(node));
    }

    /** Whether a volume that the flush has passed over runs on another node now, and so can still be flushed. */
    boolean hasLateFailover(VolumeSample now, Set<String> lost) {
        Set<String> passedOver = record.progress().allUnverified(plan, lost).keySet();
        return now.holders().entrySet().stream()
                .anyMatch(volume -> passedOver.contains(volume.getKey())
                        && !leftOut.contains(volume.getValue().node()));
    }

    private long mastersOff() {
        return plan.masters().stream()
                .filter(master -> record.isStopped(master.node()))
                .count();
    }

    private Optional<Failure> unfinishedFlush(BeforePowerOff seen) {
        if (!seen.askedOff().isEmpty()) {
            return Optional.empty();
        }
        if (seen.flush().isEmpty()) {
            List<String> promised = promisedVolumes();
            return promised.isEmpty() ? Optional.empty() : Optional.of(PowerOffSentences.noFlush(promised));
        }
        long left = seen.consent().uncovered(seen.flush().getLast());
        return left == 0 ? Optional.empty() : Optional.of(PowerOffSentences.notFlushed(left));
    }

    private List<String> promisedVolumes() {
        return plan.pools().stream()
                .filter(pool -> !leftOut.contains(pool.node()) && !leftOut.contains(pool.vpool()))
                .flatMap(PlannedFlush::volumeKeys)
                .filter(volume -> !leftOut.contains(volume))
                .toList();
    }

    /**
     * Fails if a snapshot of this run may be left. The check is skipped once a master is off: an Arakoon cluster with
     * few members may then be down, and the missing answers must not halt the shutdown.
     */
    private Optional<Failure> undeletedSnapshots(BeforePowerOff seen) {
        if (seen.volumes().isEmpty() || mastersOff() > 0) {
            return Optional.empty();
        }
        VolumeSample sample = seen.volumes().get();
        Optional<Failure> silence =
                PlannedFlush.findSilenceFailure(Step.nameOf(PowerOffNodes.class), sample, Set.copyOf(record.leftOut()));
        if (silence.isPresent()) {
            return silence.map(
                    failure -> failure.withObjects(List.of()).withSkipMeaning(PowerOffSentences.ALL_STAY_ON));
        }
        List<String> left = sample.volumes().stream()
                .filter(volume -> !volume.snapshots().isEmpty())
                .map(Volume::key)
                .toList();
        return left.isEmpty() ? Optional.empty() : Optional.of(PowerOffSentences.snapshotsLeft(left));
    }

    /** Open vStorage keeps making snapshots. A volume may fail to start if its last snapshot is only half uploaded. */
    private Optional<Failure> arrivingSnapshots(BeforePowerOff seen) {
        if (seen.volumes().isEmpty()) {
            return Optional.empty();
        }
        List<String> busy = seen.volumes().get().volumes().stream()
                .filter(volume -> volume.state() == VolumeState.PENDING && !leftOut.contains(volume.vpool()))
                .map(Volume::key)
                .filter(volume ->
                        !leftOut.contains(volume) && !seen.consent().covered().contains(volume))
                .toList();
        return busy.isEmpty() ? Optional.empty() : Optional.of(PowerOffSentences.snapshotsArriving(busy));
    }

    /** A person may have started a virtual machine during the flush, or while other nodes were powering off. */
    private Optional<Failure> runningMachines(BeforePowerOff seen) {
        RunningGuests guests = seen.guests();
        Map<Target, String> reasons = new TreeMap<>(guests.upButUnread(seen.askedOff()));
        reasons.replaceAll((target, why) -> PowerOffSentences.machinesUnknown(why));
        reasons.keySet().removeIf(target -> leftOut.contains(target.node()));
        unexcused(guests)
                .running()
                .forEach((target, machines) -> reasons.put(target, PowerOffSentences.machinesRun(machines)));
        return PowerOffSentences.onNodes(GUESTS_MAY_RUN, reasons);
    }

    /**
     * Returns the running guests that prevent a power-off. A whole shutdown ignores those on skipped nodes. The stop of
     * a single node is never urgent, so it ignores none.
     */
    RunningGuests unexcused(RunningGuests guests) {
        Map<Target, List<VirtualMachine>> running = new TreeMap<>(guests.running());
        running.keySet().removeIf(target -> !plan.coversOneNode() && leftOut.contains(target.node()));
        return new RunningGuests(running, guests.failed(), guests.mayHaveNfsClients());
    }

    private Optional<Failure> writesSinceFlush() {
        return record.secondFlush() == SecondFlushState.DUE
                ? Optional.of(PowerOffSentences.writtenSinceFlush())
                : Optional.empty();
    }

    private Optional<Failure> earlierNodesStillUp(Map<Target, Sighting> earlier) {
        Map<Target, String> up = new TreeMap<>();
        earlier.forEach((target, seen) -> {
            // the route to a stopped node may lead through a host that was powered off later
            if (!seen.isDown() && !(seen.isNoWay() && record.isStopped(target.node()))) {
                up.put(target, PowerOffSentences.notDown(seen));
            }
        });
        return PowerOffSentences.onNodes(EARLIER_NODE_UP, up);
    }

    /**
     * The nodes that go before these: extras before masters, one master after the other, and backend nodes last.
     *
     * @param going the nodes that are to go off now
     */
    List<Target> nodesBefore(Set<String> going) {
        List<String> order = Stream.concat(plan.extras().stream(), plan.masters().stream())
                .map(NodeToPowerOff::node)
                .toList();
        boolean backendsGo = plan.backends().stream().map(NodeToPowerOff::node).anyMatch(going::contains);
        // the extras go together, so only a master has nodes before it
        int lastMaster = plan.masters().stream()
                .map(NodeToPowerOff::node)
                .filter(going::contains)
                .mapToInt(order::indexOf)
                .max()
                .orElse(0);
        Stream<String> earlier =
                backendsGo ? order.stream() : order.stream().limit(lastMaster).filter(node -> !going.contains(node));
        return earlier.filter(node -> !leftOut.contains(node))
                .map(node -> new Target(plan.cluster(), node))
                .toList();
    }
}
