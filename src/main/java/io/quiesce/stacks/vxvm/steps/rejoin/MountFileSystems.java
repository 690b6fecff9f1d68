package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.plan.MountOrder;
import io.quiesce.stacks.vxvm.plan.MountStep;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.GroupRound;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.NodeToRestore;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Works in the reverse order of the leave: what was unmounted last is mounted first. */
@Described(
        name = "Mount file systems",
        version = 4,
        text =
                "Remounts what the leave unmounted, outer file systems first. VCS brings back the groups with mounts;"
                        + " their parents and programs stop first, and their mounts are drained where they run. Existing mounts are left alone.",
        parts = GroupRound.class,
        pausesWith = "groupMoving",
        changes = NodeScope.CLUSTER,
        plan = true,
        needs =
                "joinCluster or surveyMember or surveyMemberForReboot or surveyMemberForStop or surveyMembersForShutdown",
        owes = "bringGroupsBack")
@Component
record MountFileSystems(NodeRounds rounds) implements Step {

    private static final String SKIPPING =
            "The remaining file systems stay unmounted, and the groups that need them stay where they are, or offline.";

    @Override
    public Outcome run(Run run) {
        List<NodeToRestore> nodes = RestoreLookup.find(run);
        Function<NodeToRestore, NodeRound> roundOf =
                taken -> rounds.round(this, run, taken.node()).skippedBy(SKIPPING);
        return nodes.stream()
                .flatMap(taken -> taken.record().mounts().stream()
                        .flatMap(mount ->
                                roundOf
                                        .apply(taken)
                                        .awaitEnd(Mounts.mount(mount), "The mount of " + mount.point())
                                        .stream()))
                .findFirst()
                .or(() -> RestoreLookup.inTurn(nodes, roundOf, true, taken -> mountNext(roundOf.apply(taken), taken)))
                .orElseGet(() -> GroupRound.done(run));
    }

    private static Optional<Outcome> mountNext(NodeRound round, NodeToRestore taken) {
        LeaveRecord record = taken.record();
        Supplier<Reading<Vcs>> vcs = SingletonSupplier.of(round::readServiceGroups);
        Supplier<Reading<VolumeUsage>> volumeUsage = SingletonSupplier.of(round::readVolumeUsage);
        for (MountStep step : MountOrder.returning(record.groups(), record.mounts(), taken.host())) {
            Optional<Outcome> unfinished = step instanceof MountStep.ByVcs group
                    ? GroupRound.advance(round, vcs.get(), taken.groupWork(), List.of(group.request()))
                    : mountIfMissing(round, volumeUsage.get(), ((MountStep.Direct) step).mount());
            if (unfinished.isPresent()) {
                return unfinished;
            }
        }
        return Optional.empty();
    }

    private static Optional<Outcome> mountIfMissing(
            NodeRound round, Reading<VolumeUsage> volumeUsage, ClusterMount mount) {
        if (volumeUsage instanceof NotRead<VolumeUsage> silent) {
            return Optional.of(round.unanswered(silent));
        }
        if (volumeUsage.orElseThrow().mountAt(mount.point()).isEmpty()) {
            Reading<ChangeReceipt> answer = round.send(Mounts.mount(mount));
            return Optional.of(round.afterRequest(
                    answer, mount.point() + " could not be mounted", mount.point() + " is not mounted."));
        }
        round.closeChange(ChangeKind.MOUNT, mount.point());
        return Optional.empty();
    }
}
