package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.runbooks.RunEndListener;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Names the open changes of a cluster in the record of each run that ends there. */
@Component
record StillInEffect(
        OpenChanges changes,
        HeldJobs held,
        ClusterLocks locks,
        NodeReboots reboots,
        OutstandingItems outstandingItems,
        Transcript transcript)
        implements RunEndListener {

    private static final int MAX_LINE = 80;

    @Override
    public void onRunEnded(String runId) {
        locks.findHeldByRun(runId).ifPresent(lock -> {
            enterUnendedCommands(lock);
            List<OpenChange> open = changes.findByCluster(lock.cluster());
            if (!open.isEmpty()) {
                transcript.note(
                        runId, Finding.abridged("Still in effect: %s.".formatted(String.join("; ", texts(open)))));
                // a shutdown is meant to leave changes; a reboot promises to put its nodes back
                List<String> rebooted = reboots.findByRuns(List.of(runId)).stream()
                        .map(NodeReboot::node)
                        .toList();
                List<String> outstanding = texts(changes.findOnNodes(lock.cluster(), rebooted));
                outstandingItems.save(runId, OutstandingKind.OPEN_CHANGES, outstanding);
                if (!outstanding.isEmpty()) {
                    // the open changes include the stopped guests, so do not report those twice
                    outstandingItems.save(runId, OutstandingKind.MACHINES_OFF, List.of());
                }
            }
        });
    }

    /** Returns the nodes on which a patch, a reboot or another command of this run may still be under way. */
    List<String> findBusyNodes(ClusterLock lock) {
        return changes.entries(lock.cluster()).stream()
                .filter(entry -> entry.runId().equals(lock.runId()))
                .map(OpenChanges.Entry::change)
                .filter(change -> change.isRunningCommand() || change.mayTakeNodeDown())
                .map(OpenChange::node)
                .toList();
    }

    /**
     * Records jobs that may still be running, for example after a skip, as open changes. Omits those on nodes that the
     * run has shut down or rebooted since.
     */
    private void enterUnendedCommands(ClusterLock lock) {
        String runId = lock.runId();
        List<HeldJobs.UnfinishedJob> unended = held.findUnfinished(runId);
        if (unended.isEmpty()) {
            return;
        }
        Set<String> shutDown = transcript.forRun(runId).powerOffRequests().keySet();
        List<NodeReboot> rebooted = reboots.findByRuns(List.of(runId));
        unended.stream()
                .filter(command -> !shutDown.contains(command.node()))
                .filter(command -> rebooted.stream().noneMatch(reboot -> ends(reboot, command)))
                .filter(command -> !command.id().endsWith("." + OpenChange.PATCH))
                .forEach(command -> changes.open(
                        runId,
                        lock.cluster(),
                        OpenChange.of(
                                command.node(),
                                OpenChange.COMMAND,
                                command.id(),
                                "the command '%s' is still running"
                                        .formatted(Excerpt.truncate(command.line(), MAX_LINE)))));
    }

    /**
     * Whether the reboot accounts for this job. A finished reboot has ended all earlier jobs. An unconfirmed one may
     * never have been sent, so it accounts only for the reboot command itself.
     */
    private static boolean ends(NodeReboot reboot, HeldJobs.UnfinishedJob command) {
        Instant requestedAt = reboot.requestedAt();
        if (!reboot.node().equals(command.node()) || requestedAt == null) {
            return false;
        }
        return reboot.isOver()
                ? !command.sentAt().isAfter(requestedAt)
                : command.id().endsWith(".reboot");
    }

    private static List<String> texts(List<OpenChange> changes) {
        return changes.stream().map(OpenChange::text).sorted().toList();
    }
}
