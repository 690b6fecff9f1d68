package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.RestartComparison;
import io.quiesce.stacks.openvstorage.plan.RestartComparison.Difference;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.plan.StateBeforeShutdown;
import io.quiesce.stacks.openvstorage.steps.flush.FlushAfterRestart;
import io.quiesce.stacks.openvstorage.steps.state.RestartScope;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.steps.support.Pauses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/**
 * Compares the cluster with its state before the shutdown. Also probes the nodes that are in the shutdown record but
 * not in the plan.
 */
@Described(
        name = "Compare with before",
        text = "Checks every node of the approved plan once more and compares what runs with what "
                + "ran before the shutdown. Without a record of the shutdown it checks only that the nodes "
                + "answer. If the plan names unflushed data, the step verifies with a temporary "
                + "snapshot that it has reached the backend.",
        sets = {
            @Described.Sets(name = "differs", text = "true if there are differences"),
            @Described.Sets(name = "comparison", text = "what differs, in a sentence"),
            @Described.Sets(name = "differences", text = "what differs, for the form of Review differences")
        },
        changes = NodeScope.CLUSTER,
        refusesOnly = true)
@Component
record CompareWithBefore(
        ShutdownRecords records,
        OutstandingItems outstandingItems,
        FlushAfterRestart flushAfterRestart,
        LostLogs lostLogs,
        FinalChecks finalChecks,
        RestartScope scope)
        implements Step {

    @Override
    public Outcome run(Run run) {
        RestartPlan plan = scope.plan(run);
        Optional<Map<String, String>> unflushed = flushAfterRestart.verify(run, plan);
        if (unflushed.isEmpty()) {
            return Outcome.again(Pauses.after(run.waited(), Duration.ofSeconds(1), Duration.ofSeconds(10)));
        }
        List<Difference> differences = new ArrayList<>();
        unflushed
                .get()
                .forEach((where, why) -> differences.add(new Difference(
                        where, "unflushed data", "only on the node", "not confirmed in the backend: " + why, false)));
        differences.addAll(lostLogs.find(run, plan));
        ShutdownRecord record = plan.shutdown().isEmpty() ? ShutdownRecord.EMPTY : records.findByRun(plan.shutdown());
        boolean hasRecord = !record.services().isEmpty();
        // without a record, skip this if a person has accepted open issues: they would be asked about them twice
        if (hasRecord
                || run.decisions().findLatest(decision -> decision.is("accept")).isEmpty()) {
            CurrentNodeStates now = CurrentNodeStates.probe(targets(run.cluster(), plan, record), run);
            GuestCopies copies = new GuestCopies(
                    now.machines(),
                    records.lastSeenGuests(plan.cluster()),
                    run.cluster().vpools());
            // without a record, report only what is missing, because every node that answers would count as new
            RestartComparison.findDifferences(before(plan, record), now.facts(), now.machines(), copies).stream()
                    .filter(difference -> hasRecord || !difference.isMore())
                    .forEach(differences::add);
        }
        if (!hasRecord && differences.isEmpty()) {
            return report(run, List.of(), DifferencesView.WITHOUT_RECORD);
        }
        Optional<Instant> shutdown =
                record.stopped().stream().map(ShutdownRecord.Stopped::at).min(Comparator.naturalOrder());
        return report(run, differences, DifferencesView.of(differences, shutdown));
    }

    private static StateBeforeShutdown before(RestartPlan plan, ShutdownRecord record) {
        return new StateBeforeShutdown(
                plan.cluster(),
                record.roles(),
                record.services(),
                plan.machines(),
                Set.copyOf(plan.leftAlone()),
                Set.copyOf(plan.known()));
    }

    /** Returns the nodes of the plan and of the record. Omits those that have been removed from the inventory. */
    private static List<Target> targets(Cluster cluster, RestartPlan plan, ShutdownRecord record) {
        Set<String> names = new TreeSet<>(record.services().keySet());
        List.of(plan.backends(), plan.masters(), plan.extras(), plan.leftAlone())
                .forEach(names::addAll);
        plan.machines().forEach(machine -> names.add(machine.node()));
        return OpenVStorage.targets(cluster).stream()
                .filter(target -> names.contains(target.node()))
                .toList();
    }

    private Outcome report(Run run, List<Difference> differences, DifferencesView view) {
        List<String> missing = differences.stream()
                .filter(difference -> !difference.isMore())
                .map(difference -> difference.where() + ", " + difference.subject())
                .toList();
        outstandingItems.save(run.id(), OutstandingKind.DIFFERENT, missing);
        finalChecks.save(finalChecks
                .find(run.id())
                .withReviewed(differences.stream()
                        .filter(difference -> !difference.isMore())
                        .map(CompareWithBefore::asReviewed)
                        .toList()));
        run.note(view.headline());
        differences.forEach(difference -> run.note(difference.sentence()));
        return Outcome.done(
                Map.of("differs", !view.rows().isEmpty(), "comparison", view.headline()), Map.of("differences", view));
    }

    /** Marks the difference as intended for the final check, which the run reaches only if a person accepts it. */
    private static FinalCheck.Compared asReviewed(Difference difference) {
        boolean isGuest = !difference.guest().isEmpty();
        return FinalCheck.Compared.withoutWarning(
                isGuest ? RestartComparison.GUEST : "difference",
                isGuest ? difference.guest() : difference.subject(),
                difference.where(),
                difference.before(),
                difference.now(),
                FinalCheck.Verdict.intended);
    }
}
