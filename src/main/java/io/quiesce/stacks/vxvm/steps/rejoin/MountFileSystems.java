package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.remote.hosts.ActReceipt;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.stacks.vxvm.volumes.Openness;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Works in the reverse order of the leave: what was unmounted last is mounted first. */
@Described(
        name = "Mount file systems",
        version = 2,
        text = "The step mounts again what the record of the leave lists. First it brings the service "
                + "groups that mount file systems online on the node. Then it mounts what was mounted by "
                + "hand. It leaves alone what is there already.",
        destructive = true,
        plan = true,
        needs = "joinCluster or surveyMember or surveyMemberForReboot",
        owes = "bringGroupsBack")
@Component
final class MountFileSystems implements Step {

    private static final String SKIPPING =
            "What is not mounted stays so, and the groups that need it stay where they are.";

    private final TakenFromNode takenFromNode;
    private final NodeRounds rounds;

    MountFileSystems(TakenFromNode takenFromNode, NodeRounds rounds) {
        this.takenFromNode = takenFromNode;
        this.rounds = rounds;
    }

    @Override
    public Outcome run(StepContext context) {
        NodeToRestore taken = takenFromNode.of(context);
        NodeRound round = rounds.round(this, context, taken.node()).skippedBy(SKIPPING);
        List<ClusterMount> mounts = LeaveRecord.lastFirst(taken.record().mounts());
        return GroupsBack.bringNext(round, taken, GroupMove::mounts).orElseGet(() -> mountNext(round, mounts));
    }

    private Outcome mountNext(NodeRound round, List<ClusterMount> mounts) {
        if (mounts.isEmpty()) {
            return round.done();
        }
        return mounts.stream()
                .map(mount -> round.awaitEnd(Mounts.mount(mount), "The mount of " + mount.point()))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseGet(() -> mountMissing(round, mounts));
    }

    private Outcome mountMissing(NodeRound round, List<ClusterMount> mounts) {
        Reading<Openness> openness = round.readOpenness();
        if (openness instanceof NotRead<Openness> silent) {
            return round.unanswered(silent);
        }
        for (ClusterMount mount : mounts) {
            if (openness.orElseThrow().mountAt(mount.point()).isEmpty()) {
                Reading<ActReceipt> answer = round.send(Mounts.mount(mount));
                return round.afterRequest(
                        answer, mount.point() + " could not be mounted", mount.point() + " is not mounted.");
            }
            round.closeChange(ChangeKind.MOUNT, mount.point());
        }
        return round.done();
    }
}
