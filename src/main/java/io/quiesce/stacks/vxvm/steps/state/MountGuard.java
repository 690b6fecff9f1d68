package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Outcome;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.steps.state.MountDrain.Scope;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.support.StepFailureReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps VCS from unmounting under a holder, which it would do by force, on whichever system a group stops. Each method
 * returns the outcome that ends the round, or nothing if the request may be sent. One instance serves one round.
 */
final class MountGuard {

    private final NodeRound round;
    private final Vcs vcs;
    private final GroupWork work;
    private final Supplier<Map<String, Member>> members;
    private final Map<String, Reading<VolumeUsage>> usageByNode = new HashMap<>();

    MountGuard(NodeRound round, Vcs vcs, GroupWork work) {
        this.round = round;
        this.vcs = vcs;
        this.work = work;
        this.members =
                SingletonSupplier.of(() -> Member.answeredAmong(round.members().probeAll()));
    }

    /** Spares the guard a second run of lsof on the run's own node. */
    void remember(VolumeUsage usage) {
        usageByNode.put(round.node().node(), new Reading.Read<>(usage));
    }

    Optional<Outcome> before(GroupRequest request, ServiceGroup group) {
        return (request.beginsOutage(group) ? awaitForeignHolders() : Optional.<Outcome>empty())
                .or(() -> request.stoppedOn(group)
                        .filter(any -> group.mounts() || wasDrained(request.move()))
                        .flatMap(system -> onNodeOf(system, group, node -> beforeStop(request, group, system, node))));
    }

    /** A mount that is not known by its device is recognised only by the node that has it, which the plan has asked. */
    private static boolean wasDrained(GroupMove move) {
        return move.mounts() && !move.points().isEmpty();
    }

    /**
     * Waits while everything still runs, so that no service is down for the length of a backup. A diagram that cannot wait
     * here has the drain of the leaving node ahead of it.
     */
    private Optional<Outcome> awaitForeignHolders() {
        Optional<Outcome> onOwnNode = work.isReturn() || !GroupRound.canDrain(round) ? Optional.empty() : awaitNode();
        return onOwnNode.or(() -> work.pending(vcs)
                .filter(request -> request.program().isEmpty())
                .flatMap(request -> vcs.group(request.move().group()).filter(ServiceGroup::mounts).stream()
                        .flatMap(group -> awaitForeignHolders(request, group).stream()))
                .findFirst());
    }

    private Optional<Outcome> awaitForeignHolders(GroupRequest request, ServiceGroup group) {
        return request.stoppedOn(group)
                .filter(system -> !system.equals(work.host()))
                .flatMap(system ->
                        onNodeOf(system, group, node -> await(Scope.FOREIGN_OF_GROUP, node, system, group.name())));
    }

    Optional<Outcome> awaitNode() {
        return await(Scope.NODE, round.node().node(), work.host(), "");
    }

    private Optional<Outcome> beforeStop(GroupRequest request, ServiceGroup group, String system, String node) {
        return haltApplications(request.move(), group, node)
                .or(() -> request.program().isEmpty()
                        ? await(Scope.GROUP, node, system, group.name())
                        : Optional.empty());
    }

    private Optional<Outcome> haltApplications(GroupMove move, ServiceGroup group, String node) {
        if (move.contents().applications().stream().noneMatch(one -> one.node().equals(node))) {
            return Optional.empty();
        }
        return withUsage(
                node,
                usage -> new PeerApplications(round)
                        .halt(move, node, HeldVolumes.ofGroup(usage, group).allHolders()));
    }

    private Optional<Outcome> withUsage(String node, Function<VolumeUsage, Optional<Outcome>> check) {
        NodeRound there = round.forNode(node);
        Reading<VolumeUsage> usage = usageByNode.computeIfAbsent(node, any -> there.readVolumeUsage());
        return usage instanceof Reading.NotRead<VolumeUsage> silent
                ? Optional.of(there.unanswered(silent))
                : check.apply(usage.orElseThrow());
    }

    private Optional<Outcome> onNodeOf(String system, ServiceGroup group, Function<String, Optional<Outcome>> check) {
        if (system.equals(work.host())) {
            return check.apply(round.node().node());
        }
        return members.get().values().stream()
                .filter(member -> member.host().equals(system))
                .findFirst()
                .map(member -> check.apply(member.node()))
                .orElseGet(() -> Optional.of(round.disturbed(
                        StepFailureReason.NO_ANSWER,
                        "%s does not answer, so the file systems of %s may be in use there."
                                .formatted(system, group.name()))));
    }

    private Optional<Outcome> await(Scope scope, String node, String system, String group) {
        return withUsage(
                node,
                usage -> await(new MountDrain(scope, node, system, group, work.isReturn(), watched(system)), usage));
    }

    private Optional<Outcome> await(MountDrain drain, VolumeUsage usage) {
        List<DrainRow> holders = round.forcedLeaveConsent().uncovered(drain.holders(round, work, vcs, usage));
        if (holders.isEmpty()) {
            return Optional.empty();
        }
        // somebody may have started an application again
        Optional<Outcome> halting =
                drain.scope() == Scope.GROUP && drain.system().equals(work.host())
                        ? round.haltApplications(work.applications())
                        : Optional.empty();
        return halting.or(() -> Optional.of(
                GroupRound.canDrain(round)
                        ? GroupRound.pauseFor(round, drain)
                        : round.forNode(drain.node())
                                .disturbed(
                                        VxvmFailureReason.VOLUMES_OPEN, VxvmStepSentences.stillHeld(drain, holders))));
    }

    /** Watches the groups on the system whose programs the run stops, or has stopped. */
    private Map<String, Boolean> watched(String system) {
        return work.pending(vcs)
                .filter(request -> request.move().stopsPrograms())
                .flatMap(request -> vcs.group(request.move().group()).stream())
                .filter(group -> group.isActive(system))
                .collect(Collectors.toMap(ServiceGroup::name, group -> group.isFaulted(system), (one, same) -> one));
    }
}
