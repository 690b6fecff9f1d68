package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOTS_LEFT;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.VOLUMES_STUCK;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.VPOOL_NOT_LISTED;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.step.Failure;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.support.Failures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Words the progress and the failures of a flush. */
final class FlushSentences {

    private static final int MAX_LISTED = 20;

    private FlushSentences() {}

    static Failure silentNodes(String step, Map<Target, String> reasons) {
        return Failures.onNodes(
                NO_ANSWER,
                step,
                reasons,
                "The volumes on these nodes are not flushed. Unless their BMCs report off, two people must agree before any node goes down.");
    }

    static Failure silentPools(String step, Set<String> vpools) {
        return Failure.of(
                        VPOOL_NOT_LISTED, step, "No node could list the volumes of " + String.join(", ", vpools) + ".")
                .withObjects(List.copyOf(vpools))
                .withSkipMeaning(
                        "The flush continues with the other vPools. Then two people must agree to leave these vPools unflushed.");
    }

    static Failure stuck(String step, FlushAnswers answers, List<Volume> volumes) {
        String text = "%s cannot be flushed: %s."
                .formatted(Naming.counted(volumes.size(), "volume"), listing(answers, volumes));
        return Failure.of(VOLUMES_STUCK, step, text)
                .withObjects(volumes.stream().map(Volume::key).toList())
                .withSkipMeaning(
                        "The flush continues with the other volumes. Recent writes to the skipped volumes stay on their node. "
                                + "Unless its BMC reports off, two people must agree before it goes down.");
    }

    static Failure undeleted(String step, FlushAnswers answers, List<Volume> volumes) {
        String text = "The snapshot of this run could not be deleted on %s: %s."
                .formatted(Naming.counted(volumes.size(), "volume"), listing(answers, volumes));
        return Failure.of(SNAPSHOTS_LEFT, step, text)
                .withObjects(volumes.stream().map(Volume::key).toList())
                .withSkipMeaning("The snapshot may stay on these volumes until somebody deletes it.");
    }

    static List<String> snapshotsOnSilentNodes(VolumeSample sample, String snapshot) {
        return sample.notRead().entrySet().stream()
                .map(node -> "%s: snapshots named %s may be left: %s"
                        .formatted(node.getKey().node(), snapshot, node.getValue()))
                .toList();
    }

    static String listing(FlushAnswers answers, List<Volume> volumes) {
        return volumes.stream()
                .limit(MAX_LISTED)
                .map(volume -> label(answers.plan(), volume) + " on " + owner(answers.sample(), volume) + ": "
                        + volume.state().word()
                        + volume.why().map(reason -> " (" + reason + ")").orElse(""))
                .collect(Collectors.joining("; "));
    }

    private static String label(ShutdownPlan plan, Volume volume) {
        String disk = plan.disks().get(volume.key());
        return disk == null ? volume.key() : "%s, %s,".formatted(disk, volume.key());
    }

    /** Describes the progress of the nodes that answer. The sentence is added to the failure about silent nodes. */
    static String progressOfOthers(VolumeSample sample, Set<String> leftOut) {
        long left = sample.unflushedVolumes(leftOut).stream()
                .filter(volume -> sample.holders().containsKey(volume.key()))
                .count();
        return left == 0
                ? "All volumes on the reachable nodes are flushed."
                : "The flush continues on the reachable nodes: %s %s not in the backend yet."
                        .formatted(Naming.counted(left, "volume"), Naming.verb(left, "is", "are"));
    }

    /** Words the state for the operator who waits for the flush. */
    static String stateText(VolumeState state) {
        return switch (state) {
            case BEGUN, PENDING -> "upload pending";
            case RETRY -> "waiting for an earlier snapshot";
            case PRESENT, MISSING -> "no snapshot yet";
            default -> state.word();
        };
    }

    static String owner(VolumeSample sample, Volume volume) {
        Target holder = sample.holders().get(volume.key());
        return holder == null ? volume.owner().orElse("unknown owner") : holder.node();
    }

    static Failure beyondConsent(String step) {
        return Failure.of(
                        FLUSH_UNFINISHED,
                        step,
                        "Some unflushed volumes were not on the confirmed list. Retry flushes again, and asks about every volume that is left.")
                .withSkipMeaning("No volume is skipped: the run keeps waiting for the flush.");
    }
}
