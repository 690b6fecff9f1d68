package io.quiesce.openvstorage.steps.state;

import io.quiesce.openvstorage.restart.PastShutdown;
import io.quiesce.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.openvstorage.steps.state.ShutdownRecords.DatedShutdownRecord;
import io.quiesce.openvstorage.vms.MachineToStart;
import io.quiesce.plan.Debt;
import io.quiesce.plan.DebtKind;
import io.quiesce.plan.TimeFormat;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.transcript.Debts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Looks up the last shutdown of a cluster, and whether a restart has already undone it. */
@Component
public final class LastShutdown {

    /** The end events at which the restart runbook, or a copy of it, has brought the environment back. */
    private static final List<String> BACK = List.of("End_EnvironmentIsBack", "End_EnvironmentIsBackWithOpenIssues");

    private final ShutdownRecords records;
    private final ApprovedPlan plans;
    private final Debts debts;
    private final ObjectProvider<HistoryService> history;

    LastShutdown(ShutdownRecords records, ApprovedPlan plans, Debts debts, ObjectProvider<HistoryService> history) {
        this.records = records;
        this.plans = plans;
        this.debts = debts;
        this.history = history;
    }

    public Optional<PastShutdown> of(String cluster) {
        Instant broughtBack =
                lastRestart(cluster).map(run -> run.getEndTime().toInstant()).orElse(Instant.EPOCH);
        return records.toUndo(cluster, broughtBack).map(this::pastShutdown);
    }

    private PastShutdown pastShutdown(DatedShutdownRecord dated) {
        HistoricProcessInstance run = history.getObject()
                .createHistoricProcessInstanceQuery()
                .processInstanceId(dated.run())
                .singleResult();
        ShutdownRecord record = dated.record();
        return new PastShutdown(
                dated.run(),
                run == null ? dated.at() : run.getStartTime().toInstant(),
                Optional.ofNullable(run).map(LastShutdown::person).filter(login -> !login.isEmpty()),
                record.roles(),
                record.stoppedNodes(),
                record.machines().stream()
                        .map(machine -> new MachineToStart(machine.node(), machine.name()))
                        .toList(),
                record.known(),
                unflushed(dated.run()));
    }

    /** Returns the volumes that the run did not flush, including those that a person left out at the start. */
    private List<String> unflushed(String runId) {
        Optional<ShutdownPlan> plan =
                plans.latest(runId, SurveyedShutdown.class).map(SurveyedShutdown::plan);
        Map<String, String> disks = plan.map(ShutdownPlan::disks).orElse(Map.of());
        List<String> unflushed = new ArrayList<>();
        plan.ifPresent(made -> unflushed.addAll(made.disksLeftOut()));
        for (Debt debt : debts.of(List.of(runId)).getOrDefault(runId, List.of())) {
            if (debt.kind() == DebtKind.UNFLUSHED) {
                // debts stored by earlier releases hold only the volume key, without the disk name
                debt.things().forEach(volume -> unflushed.add(disks.getOrDefault(volume, volume)));
            }
        }
        return unflushed;
    }

    /** Describes the last restart that brought the environment back; empty if none began after this shutdown. */
    public Optional<String> undoneBy(String cluster, PastShutdown before) {
        return lastRestart(cluster)
                .filter(run -> run.getStartTime().toInstant().isAfter(before.at()))
                .map(run -> "a restart of %s that ended at %s"
                        .formatted(person(run), TimeFormat.text(run.getEndTime().toInstant())));
    }

    /** The last run that brought the environment back. */
    Optional<HistoricProcessInstance> lastRestart(String cluster) {
        return BACK.stream()
                .flatMap(end -> runsThatEndedAt(end, cluster).stream())
                .max(Comparator.comparing(HistoricProcessInstance::getEndTime));
    }

    private List<HistoricProcessInstance> runsThatEndedAt(String end, String cluster) {
        return history.getObject()
                .createHistoricProcessInstanceQuery()
                .processInstanceBusinessKey(cluster)
                .variableValueEquals("outcome", end)
                .list();
    }

    private static String person(HistoricProcessInstance run) {
        return run.getStartUserId() == null ? "" : run.getStartUserId();
    }
}
