package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.steps.state.GroupWork;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.MountDrain;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.List;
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
final class SampleMountHolders implements Step {

    private final RestoreLookup restoreLookup;
    private final LeaveRecords records;
    private final NodeRounds rounds;
    private final Drains drains;

    SampleMountHolders(RestoreLookup restoreLookup, LeaveRecords records, NodeRounds rounds, Drains drains) {
        this.restoreLookup = restoreLookup;
        this.records = records;
        this.rounds = rounds;
        this.drains = drains;
    }

    @Override
    public Outcome run(StepContext context) {
        return MountDrain.parse(context.inputs().getOrDefault("awaitedHolders", ""))
                .map(drain -> sample(context, drain))
                .orElseGet(() -> record(context, List.of(), ""));
    }

    private Outcome sample(StepContext context, MountDrain drain) {
        NodeToRestore taken = restoreLookup.find(context);
        NodeRound round = rounds.round(this, context, taken.node());
        Reading<Vcs> vcs = round.readServiceGroups();
        if (vcs instanceof Reading.NotRead<Vcs> silent) {
            return round.unanswered(silent);
        }
        if (drain.disturbedGroup(vcs.orElseThrow()).isPresent()) {
            return record(context, List.of(), "");
        }
        NodeRound there = round.forNode(drain.node());
        Reading<VolumeUsage> usage = there.readVolumeUsage();
        if (usage instanceof Reading.NotRead<VolumeUsage> silent) {
            return there.unanswered(silent);
        }
        GroupWork work = drain.isReturn()
                ? GroupWork.returning(taken.record(), taken.host())
                : GroupWork.leaving(
                        context.approvedPlan(LeavePreflightResult.class).plan(), records.findByRun(context.runId()));
        List<DrainRow> holders = drain.holders(round, work, vcs.orElseThrow(), usage.orElseThrow());
        return record(context, holders, holders.isEmpty() ? "" : VxvmStepSentences.awaited(drain));
    }

    private Outcome record(StepContext context, List<DrainRow> holders, String sentence) {
        return drains.recordSample(context, CallActivityInputs.phaseOf(context), "holders", holders, sentence);
    }
}
