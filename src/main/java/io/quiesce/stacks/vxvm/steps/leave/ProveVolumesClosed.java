package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.VOLUMES_OPEN;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.results.ResultColumn;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.ForcedLeaveConsent;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** An open volume fails the step, unless two people agreed to cut off its holders. */
@Described(
        name = "Verify volumes are closed",
        text =
                "Reads every volume of every shared disk group on the node. What cannot be read is not closed. A file system of the CVM group may still be mounted, if nothing uses it.",
        needs = "unmountFileSystems")
@Component
record ProveVolumesClosed(NodeRounds rounds, StepResults results) implements Step {

    /** An unmount that has just returned may still hold its volume for a moment. */
    private static final Duration LINGERING = Duration.ofSeconds(5);

    @Override
    public Outcome run(Run run) {
        LeavePlan plan = run.approvedPlan(LeavePreflightResult.class).plan();
        NodeRound round = rounds.round(this, run, plan.target());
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
        results.save(run.origin(), ClosedVolumesTable.from(plan.node(), volumeUsage, ofCvmGroup, mayLeave, run.now()));
        if (mayLeave) {
            results.close(run.origin(), ClosedVolumesTable.KIND);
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

    /** Builds the result that says of each shared volume whether it was closed on the leaving node. Pure. */
    private static final class ClosedVolumesTable {

        static final String KIND = "closed-volumes";

        private static final List<ResultColumn> COLUMNS = List.of(
                ResultColumn.text("diskGroup", "Disk group"),
                ResultColumn.text("volume", "Volume"),
                ResultColumn.text("node", "Node"),
                ResultColumn.time("seenAt", "Checked"),
                ResultColumn.text("status", "Status"));

        /**
         * @param ofCvmGroup the volumes that count as closed although the CVM group has them mounted
         * @param isForced whether two people agreed that the node leaves with its open volumes
         */
        static ResultTable from(
                String node, VolumeUsage volumeUsage, Set<String> ofCvmGroup, boolean isForced, Instant now) {
            List<ResultRow> rows = new ArrayList<>();
            for (SharedVolume volume : volumeUsage.volumes()) {
                boolean isClosed = !volume.open();
                String unused =
                        ofCvmGroup.contains(volume.key()) ? "Unused; VCS unmounts it as the node leaves" : "Closed";
                String status = isClosed ? unused : "Open" + (isForced ? " (forced)" : "");
                Map<String, String> cells = Map.of(
                        "diskGroup", volume.group(),
                        "volume", volume.name(),
                        "node", node,
                        "seenAt", now.truncatedTo(ChronoUnit.MILLIS).toString(),
                        "status", status);
                rows.add(new ResultRow(volume.key(), node, isClosed, volume.key() + ": " + status, cells));
            }
            String summary = "%d of %s closed%s on %s"
                    .formatted(
                            rows.stream().filter(ResultRow::ok).count(),
                            Naming.counted(rows.size(), "volume"),
                            ofCvmGroup.isEmpty() ? "" : " or unused",
                            node);
            return new ResultTable(KIND, "Shared volumes", summary, COLUMNS, rows);
        }
    }
}
