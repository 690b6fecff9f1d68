package io.quiesce.openvstorage.steps.shutdown;

import io.quiesce.command.NodePresence;
import io.quiesce.command.Target;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.StepContext;
import io.quiesce.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.openvstorage.steps.flush.BeginFlush;
import io.quiesce.openvstorage.steps.flush.DeleteSnapshots;
import io.quiesce.openvstorage.steps.flush.SampleFlush;
import io.quiesce.openvstorage.steps.state.HealthRecord;
import io.quiesce.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.openvstorage.steps.vms.RunningGuests;
import io.quiesce.openvstorage.vms.MachineToStop;
import io.quiesce.plan.Debt;
import io.quiesce.plan.DebtKind;
import io.quiesce.steps.drain.Drains;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.steps.support.RecordPerRun;
import io.quiesce.transcript.Decisions;
import io.quiesce.transcript.Sample;
import io.quiesce.transcript.Transcript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Gathers the stored facts of a run to compute its debts at the end. */
@Component
public final class OutstandingOfShutdown {

    private final ApprovedPlan plans;
    private final ShutdownRecords records;
    private final RecordPerRun<HealthRecord> healthRecords;
    private final Transcript transcript;
    private final Decisions decisions;
    private final Drains drains;

    OutstandingOfShutdown(
            ApprovedPlan plans,
            ShutdownRecords records,
            RecordPerRun<HealthRecord> healthRecords,
            Transcript transcript,
            Decisions decisions,
            Drains drains) {
        this.plans = plans;
        this.records = records;
        this.healthRecords = healthRecords;
        this.transcript = transcript;
        this.decisions = decisions;
        this.drains = drains;
    }

    public List<Debt> of(String runId) {
        List<Debt> debts = new ArrayList<>();
        plan(runId).ifPresent(plan -> debts.addAll(debtsOfPlan(runId, plan)));
        Debt.of(DebtKind.PROBE_FILES, healthRecords.of(runId).probed()).ifPresent(debts::add);
        return debts;
    }

    private List<Debt> debtsOfPlan(String runId, ShutdownPlan plan) {
        List<Sample> samples = transcript.samples(runId, SampleFlush.DRAIN);
        Optional<Sample> last = samples.isEmpty() ? Optional.empty() : Optional.of(samples.get(samples.size() - 1));
        OutstandingAtEnd owed = new OutstandingAtEnd(
                plan,
                records.of(runId),
                decisions.skipped(runId, Set.of(Step.beanOf(BeginFlush.class), Step.beanOf(SampleFlush.class))),
                decisions.skipped(runId, Set.of(Step.beanOf(DeleteSnapshots.class))));
        boolean isAnyNodeOff = !transcript.powerOffRequests(runId).isEmpty();
        return owed.all(isAnyNodeOff, last, last.map(drains::read).orElse(List.of()));
    }

    /** Returns the recorded virtual machines that run on no node now. Omits those of nodes in an unknown state. */
    public List<String> machinesOff(StepContext context, Map<String, NodePresence> nodes) {
        ShutdownRecord record = records.of(context.runId());
        Optional<ShutdownPlan> plan = plan(context.runId());
        if (plan.isEmpty() || record.machines().isEmpty()) {
            return List.of();
        }
        RunningGuests now = RunningGuests.read(plan.get(), node -> nodes.get(node) != NodePresence.UP, context);
        Set<String> running = now.asPlanned().stream().map(MachineToStop::name).collect(Collectors.toSet());
        Set<String> silent = now.notRead().keySet().stream().map(Target::node).collect(Collectors.toSet());
        nodes.forEach((node, presence) -> {
            if (presence == NodePresence.UNKNOWN) {
                silent.add(node);
            }
        });
        return record.machines().stream()
                .filter(machine -> !running.contains(machine.name()) && !silent.contains(machine.node()))
                .map(MachineToStop::name)
                .toList();
    }

    /** Empty for a run that has stopped nothing: its plan is of another kind, or it has none. */
    private Optional<ShutdownPlan> plan(String runId) {
        return records.of(runId).equals(ShutdownRecord.EMPTY)
                ? Optional.empty()
                : plans.latest(runId, SurveyedShutdown.class).map(SurveyedShutdown::plan);
    }
}
