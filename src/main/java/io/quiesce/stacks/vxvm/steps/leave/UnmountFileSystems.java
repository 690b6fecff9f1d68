package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.VOLUMES_OPEN;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.GroupRound;
import io.quiesce.stacks.vxvm.steps.state.GroupWork;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.Leave;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.PeerApplications;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * VCS unmounts a busy file system by force, so the step checks for holders before it asks VCS. {@link Unmounting}
 * explains the order of the actions.
 */
@Described(
        name = "Unmount file systems",
        version = 4,
        text = "Moves the node's CFS primaries to other members, and unmounts its file systems, inner ones first. VCS"
                + " stops the programs of the groups with mounts, then moves or stops those groups, and starts the groups that have waited for them. Nothing"
                + " that is in use is unmounted, unless two people agreed to the cost.",
        parts = GroupRound.class,
        pausesWith = "groupMoving",
        changes = NodeScope.CLUSTER,
        plan = true,
        needs = {"haltServiceGroups", "haltOtherApplications", "sampleOpenVolumes or force:offline-anyway"})
@Component
record UnmountFileSystems(NodeRounds rounds) implements Step {

    @Override
    public Outcome run(Run run) {
        List<Leave> leaves = rounds.leaves(this, run);
        // a file system leaves the mount table before umount has written its data
        return leaves.stream()
                .map(Leave::round)
                .flatMap(round -> round.record().mounts().stream()
                        .flatMap(mount ->
                                round.awaitEnd(Mounts.unmount(mount), "The unmount of " + mount.point()).stream()))
                .findFirst()
                .or(() -> Leave.inTurn(leaves, true, leave -> unmountNext(leave.round(), leave.plan())))
                .orElseGet(() -> GroupRound.done(run));
    }

    private Optional<Outcome> unmountNext(NodeRound round, LeavePlan plan) {
        Reading<VolumeUsage> volumeUsage = round.readVolumeUsage();
        if (volumeUsage instanceof NotRead<VolumeUsage> silent) {
            return Optional.of(round.unanswered(silent));
        }
        Optional<Reading<Vcs>> groups = plan.moves().stream().anyMatch(GroupMove::mounts)
                ? Optional.of(round.readServiceGroups())
                : Optional.empty();
        if (groups.isPresent() && groups.get() instanceof NotRead<Vcs> silent) {
            return Optional.of(round.unanswered(silent));
        }
        VolumeUsage open = volumeUsage.orElseThrow();
        GroupWork work = GroupWork.leaving(plan, round.record());
        Optional<GroupRound> byVcs = groups.map(vcs -> new GroupRound(round, vcs.orElseThrow(), work).knowing(open));
        return byVcs.flatMap(vcs -> vcs.failIfDisturbed()
                        .or(() -> vcs.failIfFaulted(plan).filter(any -> !NodeRounds.wasRetried(round.run(), this))))
                .or(() -> unmountNext(round, plan, open, byVcs));
    }

    /** While groups still run their programs, each unmount has a drain of its own instead of one check for all. */
    private Optional<Outcome> unmountNext(
            NodeRound round, LeavePlan plan, VolumeUsage open, Optional<GroupRound> byVcs) {
        List<DrainRow> notAgreed = plan.drainsInStages()
                ? List.of()
                : round.forcedLeaveConsent().uncovered(HeldVolumes.users(plan.node(), open));
        Unmounting next = Unmounting.next(
                plan,
                mountedOnlyHere(round, plan, open),
                open,
                notAgreed,
                request -> byVcs.orElseThrow().closeIfDone(request));
        if (next instanceof Unmounting.AskVcs ask) {
            return Optional.of(byVcs.orElseThrow().workOn(ask.request()));
        }
        return byVcs.filter(any -> plan.drainsInStages() && !(next instanceof Unmounting.MovePrimary))
                .flatMap(GroupRound::awaitHoldersOfNode)
                .or(() -> carryOut(round, plan, next));
    }

    /** Returns the mount points whose primary is the node and that no survivor has mounted. */
    private static Set<String> mountedOnlyHere(NodeRound round, LeavePlan plan, VolumeUsage open) {
        return plan.primaries().stream()
                .map(PrimaryMove::point)
                .filter(point -> Unmounting.isPrimary(plan, open, point))
                .filter(point -> Unmounting.isAlone(round.members()
                        .mounted(plan.cluster(), plan.survivors(), point)
                        .values()))
                .collect(Collectors.toSet());
    }

    private Optional<Outcome> carryOut(NodeRound round, LeavePlan plan, Unmounting next) {
        if (next instanceof Unmounting.MovePrimary move) {
            return Optional.of(movePrimary(round.forNode(move.primary().toNode()), plan, move.primary()));
        }
        if (next instanceof Unmounting.InUse use) {
            return round.haltApplications(plan.applications())
                    .or(() -> Optional.of(round.failed(VOLUMES_OPEN, VxvmStepSentences.notAgreed(use.users()))));
        }

        return next instanceof Unmounting.Unmount unmount
                ? round.checkMayStop().or(() -> Optional.of(unmount(round, unmount.mount())))
                : new PeerApplications(round)
                        .start(GroupRequest.restartedApplications(
                                plan.groupSequence().leaving(true)));
    }

    private Outcome movePrimary(NodeRound round, LeavePlan plan, PrimaryMove primary) {
        // a role taken over from a node that is out returns to that node, but the plan of a reboot promises it back
        if (Leaves.isOfOneNode(round.run(), LeavePreflightResult::reboots)
                || !rounds.nodeChanges()
                        .homesElsewhere(plan.cluster(), plan.node(), ChangeKind.PRIMARY)
                        .containsKey(primary.point())) {
            round.recordAndOpenChange(record -> record.withPrimary(primary.point()));
        }
        Reading<ChangeReceipt> answer = new Mounts(round.requests()).makePrimary(round.node(), primary.point());
        return round.afterRequest(
                answer,
                "%s could not become CFS primary of %s".formatted(primary.toNode(), primary.point()),
                "The CFS primary of %s is still %s.".formatted(primary.point(), plan.host()));
    }

    private Outcome unmount(NodeRound round, ClusterMount mount) {
        round.recordAndOpenChange(record -> record.withMount(mount));
        Reading<ChangeReceipt> answer = round.send(Mounts.unmount(mount));
        return round.afterRequest(
                answer, mount.point() + " could not be unmounted", mount.point() + " is still mounted.");
    }
}
