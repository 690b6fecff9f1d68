package io.quiesce.openvstorage.steps.restart;

import io.quiesce.command.FanOut;
import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.inventory.Inventory;
import io.quiesce.openvstorage.node.OpenVStorage;
import io.quiesce.openvstorage.restart.Comparison;
import io.quiesce.openvstorage.restart.Comparison.Difference;
import io.quiesce.openvstorage.restart.RestartPlan;
import io.quiesce.openvstorage.restart.StateBeforeShutdown;
import io.quiesce.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.openvstorage.steps.state.SurveyedRestart;
import io.quiesce.plan.DebtKind;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.transcript.Debts;
import io.quiesce.transcript.Transcript;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Also probes the nodes that are in the shutdown record but not in the plan. */
@Described(
        name = "Compare with before",
        text = "Checks every node of the approved plan once more and compares what runs with what "
                + "ran before the shutdown. Without a record of the shutdown nothing differs, and the "
                + "sentence says so.",
        sets = {
            @Described.Sets(name = "differs", text = "true if something is not as it was"),
            @Described.Sets(name = "comparison", text = "what differs, in a sentence"),
            @Described.Sets(name = "differences", text = "what differs, for the form of Review differences")
        },
        refusesOnly = true)
@Component
final class CompareWithBefore implements Step {

    private final ApprovedPlan plans;
    private final ShutdownRecords records;
    private final Inventory inventory;
    private final Transcript transcript;
    private final Debts debts;
    private final FanOut fanOut;
    private final Clock clock;

    CompareWithBefore(
            ApprovedPlan plans,
            ShutdownRecords records,
            Inventory inventory,
            Transcript transcript,
            Debts debts,
            FanOut fanOut,
            Clock clock) {
        this.plans = plans;
        this.records = records;
        this.inventory = inventory;
        this.transcript = transcript;
        this.debts = debts;
        this.fanOut = fanOut;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        RestartPlan plan = plans.of(assignment.runId(), SurveyedRestart.class).plan();
        ShutdownRecord record = plan.shutdown().isEmpty() ? ShutdownRecord.EMPTY : records.of(plan.shutdown());
        if (record.services().isEmpty()) {
            return report(assignment, List.of(), DifferencesView.WITHOUT_RECORD);
        }
        NodesNow now = NodesNow.probe(targets(plan, record), assignment.runner(), fanOut, clock);
        List<Difference> differences = Comparison.of(before(plan, record), now.facts(), now.machines());
        Optional<Instant> shutdown =
                record.stopped().stream().map(ShutdownRecord.Stopped::at).min(Comparator.naturalOrder());
        return report(assignment, differences, DifferencesView.of(differences, shutdown));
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

    /** A node that is not in the inventory any more cannot be looked at. */
    private List<Target> targets(RestartPlan plan, ShutdownRecord record) {
        Set<String> names = new TreeSet<>(record.services().keySet());
        List.of(plan.backends(), plan.masters(), plan.extras(), plan.leftAlone())
                .forEach(names::addAll);
        plan.machines().forEach(machine -> names.add(machine.node()));
        return OpenVStorage.targets(inventory.require(plan.cluster())).stream()
                .filter(target -> names.contains(target.node()))
                .toList();
    }

    private Outcome report(Assignment assignment, List<Difference> differences, DifferencesView view) {
        List<String> missing = differences.stream()
                .filter(difference -> !difference.isMore())
                .map(difference -> difference.where() + ", " + difference.subject())
                .toList();
        debts.keep(assignment.runId(), DebtKind.DIFFERENT, missing);
        transcript.note(assignment.runId(), view.headline());
        differences.forEach(difference -> transcript.note(assignment.runId(), difference.sentence()));
        return Outcome.done(
                Map.of("differs", !view.rows().isEmpty(), "comparison", view.headline()), Map.of("differences", view));
    }
}
