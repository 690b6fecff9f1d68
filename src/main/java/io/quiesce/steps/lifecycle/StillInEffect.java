package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.facts.DebtKind;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.record.transcript.Debts;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.changes.OpenChanges;
import io.quiesce.run.execution.HeldActs;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.lease.NodeReboot;
import io.quiesce.run.lease.NodeReboots;
import io.quiesce.runbooks.RunOver;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Names the open changes of a cluster in the record of each run that ends there. */
@Component
final class StillInEffect implements RunOver {

    private static final int MAX_LINE = 80;

    private final OpenChanges changes;
    private final HeldActs held;
    private final Leases leases;
    private final NodeReboots reboots;
    private final Debts debts;
    private final Transcript transcript;

    StillInEffect(
            OpenChanges changes,
            HeldActs held,
            Leases leases,
            NodeReboots reboots,
            Debts debts,
            Transcript transcript) {
        this.changes = changes;
        this.held = held;
        this.leases = leases;
        this.reboots = reboots;
        this.debts = debts;
        this.transcript = transcript;
    }

    @Override
    public void over(String runId) {
        leases.ofRunIfAny(runId).ifPresent(lease -> {
            enterUnendedCommands(lease);
            List<OpenChange> open = changes.of(lease.cluster());
            if (!open.isEmpty()) {
                transcript.note(
                        runId, Finding.abridged("Still in effect: %s.".formatted(String.join("; ", texts(open)))));
                // a shutdown is meant to leave changes; a reboot promises to put its nodes back
                List<String> rebooted = reboots.of(List.of(runId)).stream()
                        .map(NodeReboot::node)
                        .toList();
                List<String> outstanding = texts(changes.on(lease.cluster(), rebooted));
                debts.keep(runId, DebtKind.OPEN_CHANGES, outstanding);
                if (!outstanding.isEmpty()) {
                    // the open changes include the stopped guests, so do not report those twice
                    debts.keep(runId, DebtKind.MACHINES_OFF, List.of());
                }
            }
        });
    }

    /**
     * Records jobs that may still be running, for example after a skip, as open changes. Omits those on nodes that the
     * run has shut down or rebooted since.
     */
    private void enterUnendedCommands(Lease lease) {
        String runId = lease.runId();
        List<HeldActs.Unended> unended = held.unended(runId);
        if (unended.isEmpty()) {
            return;
        }
        Set<String> shutDown = transcript.powerOffRequests(runId).keySet();
        List<NodeReboot> rebooted = reboots.of(List.of(runId));
        unended.stream()
                .filter(command -> !shutDown.contains(command.node()))
                .filter(command -> rebooted.stream().noneMatch(reboot -> ends(reboot, command)))
                .filter(command -> !command.id().endsWith("." + OpenChange.PATCH))
                .forEach(command -> changes.open(
                        runId,
                        lease.cluster(),
                        OpenChange.of(
                                command.node(),
                                OpenChange.COMMAND,
                                command.id(),
                                "the command '%s' is still running".formatted(Excerpt.of(command.line(), MAX_LINE)))));
    }

    /**
     * Whether the reboot accounts for this job. A finished reboot has ended all earlier jobs. An unconfirmed one may
     * never have been sent, so it accounts only for the reboot command itself.
     */
    private static boolean ends(NodeReboot reboot, HeldActs.Unended command) {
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
