package io.quiesce.steps.lifecycle;

import io.quiesce.execution.HeldActs;
import io.quiesce.execution.changes.OpenChanges;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.lease.NodeReboot;
import io.quiesce.lease.NodeReboots;
import io.quiesce.plan.DebtKind;
import io.quiesce.plan.Finding;
import io.quiesce.plan.OpenChange;
import io.quiesce.runbooks.RunOver;
import io.quiesce.steps.support.Excerpt;
import io.quiesce.transcript.Debts;
import io.quiesce.transcript.Transcript;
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
                debts.keep(runId, DebtKind.OPEN_CHANGES, texts(changes.on(lease.cluster(), rebooted)));
            }
        });
    }

    /** A command that somebody skipped runs on. Nothing survives on a node that the run has taken down since. */
    private void enterUnendedCommands(Lease lease) {
        String runId = lease.runId();
        List<HeldActs.Unended> unended = held.unended(runId);
        if (unended.isEmpty()) {
            return;
        }
        Set<String> shutDown = transcript.powerOffRequests(runId).keySet();
        List<String> rebooted = reboots.of(List.of(runId)).stream()
                .filter(reboot -> reboot.requestedAt() != null)
                .map(NodeReboot::node)
                .toList();
        unended.stream()
                .filter(command -> !shutDown.contains(command.node()) && !rebooted.contains(command.node()))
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

    private static List<String> texts(List<OpenChange> changes) {
        return changes.stream().map(OpenChange::text).sorted().toList();
    }
}
