package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.VOLUMES_OPEN;

import io.quiesce.core.command.Reading;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.ForcedLeaveConsent;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** An open volume fails the step, unless two people agreed to cut off its holders. */
@Described(
        name = "Verify volumes are closed",
        text =
                "Reads every volume of every shared disk group on the node. What cannot be read is not closed. A file system of the CVM group may still be mounted, if nothing uses it.",
        needs = "unmountFileSystems")
@Component
final class ProveVolumesClosed implements Step {

    /** An unmount that has just returned may still hold its volume for a moment. */
    private static final Duration LINGERING = Duration.ofSeconds(5);

    private final NodeRounds rounds;
    private final StepResults results;

    ProveVolumesClosed(NodeRounds rounds, StepResults results) {

        this.rounds = rounds;
        this.results = results;
    }

    @Override
    public Outcome run(StepContext context) {
        LeavePlan plan = context.approvedPlan(LeavePreflightResult.class).plan();
        NodeRound round = rounds.round(this, context, plan.target());
        Reading<VolumeUsage> reading = round.readVolumeUsage();
        if (reading instanceof Reading.NotRead<VolumeUsage> silent) {
            return round.unanswered(silent);
        }
        VolumeUsage volumeUsage = reading.orElseThrow().withoutMounts(plan.pointsOfCvmGroup());
        Set<String> ofCvmGroup = reading.orElseThrow().volumesAt(plan.pointsOfCvmGroup());
        Outcome outcome = Outcome.done();
        if (volumeUsage.allClosed()) {
            round.note(VxvmStepSentences.allClosed(plan.node(), volumeUsage, ofCvmGroup));
        } else {
            outcome = requireConsent(round, plan.node(), HeldVolumes.all(plan.node(), volumeUsage));
        }
        boolean mayLeave = outcome instanceof Outcome.Done;
        results.save(
                context.origin(),
                ClosedVolumesTable.from(plan.node(), volumeUsage, ofCvmGroup, mayLeave, context.now()));
        if (mayLeave) {
            results.close(context.origin(), ClosedVolumesTable.KIND);
        }
        return outcome;
    }

    private Outcome requireConsent(NodeRound round, String node, List<DrainRow> open) {
        ForcedLeaveConsent agreed = round.forcedLeaveConsent();
        List<DrainRow> unagreed = agreed.uncovered(open);
        if (agreed.isForced() && unagreed.isEmpty()) {
            round.note(VxvmStepSentences.leavesAnyway(node, agreed.confirmedBy().orElseThrow(), open));
            return Outcome.done();
        }
        return round.againUntilTimeout(
                LINGERING, VOLUMES_OPEN, "Shared volumes are still open: %s.".formatted(HeldVolumes.summary(unagreed)));
    }
}
