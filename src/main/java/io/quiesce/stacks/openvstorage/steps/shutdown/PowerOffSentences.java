package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_NOT_BEGUN;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOTS_LEFT;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOT_IN_TRANSFER;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The failure messages of {@link PowerOffPreconditions}. */
final class PowerOffSentences {

    static final String THESE_STAY_ON =
            "These nodes are not shut down. The run powers off the rest, so whatever still runs on them loses its storage.";
    static final String ALL_STAY_ON =
            "This group of nodes stays on. The run continues with the next ones, and checks again before powering them off.";

    private static final int MAX_NAMED = 5;

    private PowerOffSentences() {}

    static Failure noFlush(List<String> promised) {
        return unmetPrecondition(
                FLUSH_NOT_BEGUN,
                "The plan requires a flush of %s, and this run has not flushed any: %s. No node is powered off until the flush is complete."
                        .formatted(Naming.counted(promised.size(), "volume"), Naming.firstFew(promised, MAX_NAMED)));
    }

    static Failure notFlushed(long volumes) {
        return unmetPrecondition(
                FLUSH_UNFINISHED,
                "%s of this run %s not flushed. No node is powered off until the flush is complete."
                        .formatted(Naming.counted(volumes, "volume"), Naming.verb(volumes, "is", "are")));
    }

    static Failure writtenSinceFlush() {
        return unmetPrecondition(
                FLUSH_UNFINISHED,
                "Volumes were in use after their flush. Retry flushes them again, and no node is powered off until then.");
    }

    static Failure snapshotsLeft(List<String> volumes) {
        return unmetPrecondition(
                SNAPSHOTS_LEFT,
                "Snapshots of this run still exist: %s. No node is powered off until they are deleted."
                        .formatted(String.join(", ", volumes)));
    }

    static Failure snapshotsArriving(List<String> volumes) {
        return unmetPrecondition(
                SNAPSHOT_IN_TRANSFER,
                "A new snapshot has not reached the backend yet: %s. No node is powered off until it has."
                        .formatted(Naming.firstFew(volumes, MAX_NAMED)));
    }

    static String machinesUnknown(String why) {
        return "cannot check for running virtual machines: " + why;
    }

    static String machinesRun(List<VirtualMachine> machines) {
        return "%s: running again. What was written since the flush is not in the backend. Retry stops the virtual machines and flushes again"
                .formatted(machines.stream().map(VirtualMachine::name).collect(Collectors.joining(", ")));
    }

    static String notDown(Sighting sighting) {
        return "it is not down, and must be powered off first"
                + sighting.bothSides().map(text -> ": " + text).orElse("");
    }

    static Optional<Failure> onNodes(FailureReason reason, Map<Target, String> reasons) {
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(Failures.onNodes(reason, Step.nameOf(PowerOffNodes.class), reasons, THESE_STAY_ON));
    }

    private static Failure unmetPrecondition(FailureReason reason, String text) {
        return Failure.of(reason, Step.nameOf(PowerOffNodes.class), text).withSkipMeaning(ALL_STAY_ON);
    }
}
