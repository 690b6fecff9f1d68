package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.VOLUMES_OPEN;

import io.quiesce.core.facts.Naming;
import io.quiesce.record.results.ResultColumn;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.steps.state.ForcedLeaveConsent;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.Leave;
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
import java.util.Optional;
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

    /** @param usage without the mounts of the CVM group, whose volumes {@code ofCvmGroup} has */
    private record Seen(NodeRound round, VolumeUsage usage, Set<String> ofCvmGroup) {
        String node() {
            return round.node().node();
        }

        List<DrainRow> holders() {
            return HeldVolumes.all(node(), usage);
        }
    }

    @Override
    public Outcome run(Run run) {
        List<Seen> nodes = new ArrayList<>();
        return Leave.withVolumeUsage(run, rounds.leaves(this, run), (leave, usage) -> {
                    List<String> points = leave.plan().pointsOfCvmGroup();
                    nodes.add(new Seen(leave.round(), usage.withoutMounts(points), usage.volumesAt(points)));
                    return Optional.empty();
                })
                .orElseGet(() -> judge(run, nodes));
    }

    private Outcome judge(Run run, List<Seen> nodes) {
        Optional<Outcome> open =
                nodes.stream().flatMap(seen -> requireConsent(seen).stream()).findFirst();
        results.save(run.origin(), ClosedVolumesTable.from(nodes, open.isEmpty(), run.now()));
        if (open.isPresent()) {
            return open.get();
        }
        for (Seen seen : nodes) {
            run.note(
                    seen.usage().allClosed()
                            ? VxvmStepSentences.allClosed(seen.node(), seen.usage(), seen.ofCvmGroup())
                            : VxvmStepSentences.leavesAnyway(
                                    seen.node(),
                                    seen.round()
                                            .forcedLeaveConsent()
                                            .confirmedBy()
                                            .orElseThrow(),
                                    seen.holders()));
        }
        results.close(run.origin(), ClosedVolumesTable.KIND);
        return Outcome.done();
    }

    private static Optional<Outcome> requireConsent(Seen seen) {
        if (seen.usage().allClosed()) {
            return Optional.empty();
        }
        ForcedLeaveConsent agreed = seen.round().forcedLeaveConsent();
        List<DrainRow> unagreed = agreed.uncovered(seen.holders());
        return agreed.isForced() && unagreed.isEmpty()
                ? Optional.empty()
                : Optional.of(seen.round()
                        .againUntilTimeout(
                                LINGERING,
                                VOLUMES_OPEN,
                                "Shared volumes are still open: %s.".formatted(HeldVolumes.summary(unagreed))));
    }

    /** Builds the result that says of each shared volume whether it was closed on the leaving node. Pure. */
    private static final class ClosedVolumesTable {

        static final String KIND = "closed-volumes";

        private static final int MAX_NAMED = 5;

        private static final List<ResultColumn> COLUMNS = List.of(
                ResultColumn.text("diskGroup", "Disk group"),
                ResultColumn.text("volume", "Volume"),
                ResultColumn.text("node", "Node"),
                ResultColumn.time("seenAt", "Checked"),
                ResultColumn.text("status", "Status"));

        /** @param isForced whether two people agreed that the nodes leave with their open volumes */
        static ResultTable from(List<Seen> nodes, boolean isForced, Instant now) {
            List<ResultRow> rows = nodes.stream()
                    .flatMap(seen -> seen.usage().volumes().stream().map(volume -> row(seen, volume, isForced, now)))
                    .toList();
            String summary = "%d of %s closed%s on %s"
                    .formatted(
                            rows.stream().filter(ResultRow::ok).count(),
                            Naming.counted(rows.size(), "volume"),
                            nodes.stream().allMatch(seen -> seen.ofCvmGroup().isEmpty()) ? "" : " or unused",
                            Naming.firstFew(nodes.stream().map(Seen::node).toList(), MAX_NAMED));
            return new ResultTable(KIND, "Shared volumes", summary, COLUMNS, rows);
        }

        private static ResultRow row(Seen seen, SharedVolume volume, boolean isForced, Instant now) {
            String unused =
                    seen.ofCvmGroup().contains(volume.key()) ? "Unused; VCS unmounts it as the node leaves" : "Closed";
            String status = volume.open() ? "Open" + (isForced ? " (forced)" : "") : unused;
            Map<String, String> cells = Map.of(
                    "diskGroup", volume.group(),
                    "volume", volume.name(),
                    "node", seen.node(),
                    "seenAt", now.truncatedTo(ChronoUnit.MILLIS).toString(),
                    "status", status);
            return new ResultRow(volume.key(), seen.node(), !volume.open(), volume.key() + ": " + status, cells);
        }
    }
}
