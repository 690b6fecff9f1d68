package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.Engine;
import io.quiesce.run.plan.Plans;
import io.quiesce.stacks.openvstorage.plan.PastShutdown;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords.DatedShutdownRecord;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.springframework.stereotype.Component;

/** Looks up the shutdown and the stops of a cluster that no restart has undone yet. */
@Component
public final class LastShutdown {

    /** The end events at which the restart runbook, or a copy of it, has brought the environment back. */
    private static final List<String> BACK = List.of("End_EnvironmentIsBack", "End_EnvironmentIsBackWithOpenIssues");

    private final ShutdownRecords records;
    private final Plans plans;
    private final Engine engine;
    private final ChangesInEffect changes;

    LastShutdown(ShutdownRecords records, Plans plans, Engine engine, ChangesInEffect changes) {
        this.records = records;
        this.plans = plans;
        this.engine = engine;
        this.changes = changes;
    }

    public Optional<PastShutdown> find(String cluster) {
        Instant broughtBack =
                lastRestart(cluster).map(run -> run.getEndTime().toInstant()).orElse(Instant.EPOCH);
        return records.findToUndo(cluster, broughtBack, changes.hasReturned(cluster))
                .map(this::pastShutdown);
    }

    /** Returns the last shutdown of the whole environment, even if it is undone. */
    public Optional<PastShutdown> findWhole(String cluster) {
        return records.findLastShutdown(cluster).map(this::pastShutdown);
    }

    /** Returns the names of the volumes, as the last shutdown's plan has them. No node lists those of a node that is off. */
    public Map<String, String> findDiskNames(String cluster) {
        return find(cluster)
                .or(() -> findWhole(cluster))
                .flatMap(shutdown -> plans.find(shutdown.run()))
                .map(plan -> plan.document()
                        .stackPlan(ShutdownPreflightResult.class)
                        .plan()
                        .disks())
                .orElse(Map.of());
    }

    private PastShutdown pastShutdown(DatedShutdownRecord dated) {
        HistoricProcessInstance run = engine.history()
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
                record.machines().stream().map(MachineToStop::toStart).toList(),
                record.knownWithSilentNodes());
    }

    /** Describes the last restart that brought the environment back. */
    public Optional<String> describeLastRestart(String cluster) {
        return lastRestart(cluster)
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
        return engine.history()
                .createHistoricProcessInstanceQuery()
                .processInstanceBusinessKey(cluster)
                .variableValueEquals("outcome", end)
                .list();
    }

    private static String person(HistoricProcessInstance run) {
        return run.getStartUserId() == null ? "" : run.getStartUserId();
    }
}
