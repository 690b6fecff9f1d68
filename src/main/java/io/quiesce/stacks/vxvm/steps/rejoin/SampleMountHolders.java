package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.steps.state.GroupWork;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.MountDrain;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.NodeToRestore;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Only watches. The step that has asked for the wait runs again afterwards, and checks the holders itself. */
@Described(
        name = "Check users of mounts",
        keywords = {"VCS", "holders"},
        text =
                "Reads who still uses the shared file systems that VCS is about to unmount, on whichever node that is. The wait"
                        + " also ends if a half-stopped service group faults or fails over.",
        inputs =
                @Described.Input(
                        name = "awaitedHolders",
                        label = "Awaited holders",
                        text = "As the step that asked for the wait has set it.",
                        kind = InputKind.TEXT,
                        variable = true),
        parts = Drains.class,
        doneWhen = "drained")
@Component
record SampleMountHolders(NodeRounds rounds, Drains drains) implements Step {

    @Override
    public Outcome run(Run run) {
        return MountDrain.parse(run.inputs().getOrDefault("awaitedHolders", ""))
                .map(drain -> sample(run, drain))
                .orElseGet(() -> record(run, List.of(), ""));
    }

    private Outcome sample(Run run, MountDrain drain) {
        Optional<NodeToRestore> owner = RestoreLookup.find(run).stream()
                .filter(taken -> drain.isReturn()
                        || !Leaves.isWholeCluster(run)
                        || taken.node().node().equals(drain.node()))
                .min(Comparator.comparing(taken -> taken.record().groups().stream()
                        .noneMatch(move -> move.group().equals(drain.group()))));
        return owner.map(taken -> sample(run, drain, taken)).orElseGet(() -> record(run, List.of(), ""));
    }

    private Outcome sample(Run run, MountDrain drain, NodeToRestore taken) {
        NodeRound round = rounds.round(this, run, taken.node());
        Reading<Vcs> vcs = round.readServiceGroups();
        if (vcs instanceof Reading.NotRead<Vcs> silent) {
            return round.unanswered(silent);
        }
        if (drain.disturbedGroup(vcs.orElseThrow()).isPresent()) {
            return record(run, List.of(), "");
        }
        NodeRound there = round.forNode(drain.node());
        Reading<VolumeUsage> usage = there.readVolumeUsage();
        if (usage instanceof Reading.NotRead<VolumeUsage> silent) {
            return there.unanswered(silent);
        }
        GroupWork work = drain.isReturn()
                ? (Leaves.isWholeCluster(run) ? taken.withGroupsInPlace(vcs.orElseThrow()) : taken).groupWork()
                : rounds.leaves(this, run).stream()
                        .filter(leave -> leave.plan().target().equals(taken.node()))
                        .findFirst()
                        .orElseThrow()
                        .groupWork();
        List<DrainRow> holders = drain.holders(round, work, vcs.orElseThrow(), usage.orElseThrow());
        return record(run, holders, holders.isEmpty() ? "" : VxvmStepSentences.awaited(drain));
    }

    private Outcome record(Run run, List<DrainRow> holders, String sentence) {
        return drains.recordSample(
                run,
                CallActivityInputs.phaseOf(run),
                "holders",
                HeldVolumes.shown(Leaves.isWholeCluster(run), holders),
                sentence);
    }
}
