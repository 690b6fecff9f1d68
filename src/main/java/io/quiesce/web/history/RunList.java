package io.quiesce.web.history;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.row.RunRow;
import io.quiesce.run.row.RunRows;
import io.quiesce.run.row.RunState;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.VariableRole;
import io.quiesce.runbooks.deploy.DeletedHistory;
import io.quiesce.runbooks.deploy.DeletedInstance;
import io.quiesce.web.visitor.Visitor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.camunda.bpm.engine.history.HistoricTaskInstance;
import org.camunda.bpm.engine.history.HistoricVariableInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads runs with their key facts, and their process instances. Thread-safe. */
@Component
public final class RunList {

    public static final int MAX_INSTANCES = 200;

    private final HistoryService history;
    private final IdentityService identity;
    private final RunRows rows;
    private final OutstandingItems outstandingItems;
    private final DeletedHistory deleted;
    private final JdbcClient jdbc;
    private final List<String> reasonVariables;
    private final ReadOnlyRuns readOnly;

    RunList(
            HistoryService history,
            IdentityService identity,
            RunRows rows,
            OutstandingItems outstandingItems,
            DeletedHistory deleted,
            JdbcClient jdbc,
            StepCatalogue steps,
            ReadOnlyRuns readOnly) {
        this.history = history;
        this.identity = identity;
        this.rows = rows;
        this.outstandingItems = outstandingItems;
        this.deleted = deleted;
        this.jdbc = jdbc;
        this.reasonVariables = steps.variables().withRole(VariableRole.END_REASON);
        this.readOnly = readOnly;
    }

    record Definition(String id, String name, int version) {}

    /** The facts of these runs, in this order; one that does not exist is left out. */
    public List<RunFacts> facts(List<String> ids) {
        Map<String, RunRow> found = rows.findByIds(ids);
        if (found.isEmpty()) {
            return List.of();
        }
        Map<String, Definition> definitions = jdbc
                .sql("select id, coalesce(name, process) as name, version from %s d where id in (:ids)"
                        .formatted(EngineViews.DEFINITIONS))
                .param(
                        "ids",
                        found.values().stream()
                                .map(RunRow::definitionId)
                                .distinct()
                                .toList())
                .query(Definition.class)
                .list()
                .stream()
                .collect(Collectors.toMap(Definition::id, definition -> definition));
        Map<String, List<OutstandingItem>> outstanding = outstandingItems.findByRuns(List.copyOf(found.keySet()));
        return ids.stream()
                .map(found::get)
                .filter(Objects::nonNull)
                .map(run ->
                        facts(run, definitions.get(run.definitionId()), outstanding.getOrDefault(run.id(), List.of())))
                .toList();
    }

    public Optional<RunFacts> find(String runId) {
        return facts(List.of(runId)).stream().findFirst();
    }

    public Map<String, RunFacts> factsById(Stream<String> ids) {
        return facts(ids.distinct().toList()).stream().collect(Collectors.toMap(RunFacts::id, run -> run));
    }

    /** Returns the runs that are over and that no seal names, the latest first. Routine runs are not sealed. */
    public List<String> unsealed(int limit) {
        String sql = """
                select p.id from run p
                where p.ended_at is not null and not p.routine
                  and not exists (select 1 from sealed_run s where s.run_id = p.id)
                  and not exists (select 1 from work w where w.root_id = p.id
                                  and w.state in ('QUEUED', 'RUNNING', 'ENDED', 'STUCK'))
                order by p.ended_at desc fetch first %d rows only""";
        return jdbc.sql(sql.formatted(limit))
                .query((row, index) -> row.getString(1))
                .list();
    }

    /** Returns the first process instances of a run, the root first; empty if there is no such run. */
    public List<HistoricProcessInstance> instances(String runId, int limit) {
        var query = history.createHistoricProcessInstanceQuery()
                .rootProcessInstanceId(runId)
                .orderByProcessInstanceStartTime()
                .asc();
        if (rootOf(runId).isEmpty()) {
            // the phases of a run may outlive its own history, and must not pass for the run
            return List.of();
        }
        return Visitor.bypassingRights(identity, () -> query.listPage(0, limit)).stream()
                .sorted(Comparator.comparing(instance -> !instance.getId().equals(runId)))
                .toList();
    }

    /** Returns the refusal for a run that cannot be read, which names its deletion if there was one. */
    public RequestRefused unknown(String runId) {
        return deleted.findByRun(runId).stream()
                .filter(DeletedInstance::isRun)
                .map(run -> new RequestRefused(RequestRefused.Kind.UNKNOWN, run.sentence()))
                .findFirst()
                .orElseGet(() -> RequestRefused.unknown("run", runId));
    }

    /** Returns a sentence for each phase of a run whose history was deleted. */
    public List<String> deletedPhases(String runId) {
        return deleted.describeDeletedPhases(runId);
    }

    /** Why a run ended without its work done, as one of its steps said; empty if none did. */
    public Optional<String> endReason(String runId) {
        var query = history.createHistoricVariableInstanceQuery()
                .processInstanceId(runId)
                .disableBinaryFetching()
                .disableCustomObjectDeserialization();
        return reasonVariables.stream()
                .flatMap(name ->
                        Visitor.bypassingRights(
                                identity, () -> query.variableName(name).unlimitedList())
                                .stream())
                .map(HistoricVariableInstance::getValue)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst()
                .filter(reason -> !reason.isEmpty())
                .or(() -> readOnly.find(runId).map(ReadOnlyRun::why).filter(why -> !why.isEmpty()));
    }

    /** The run that a process instance belongs to, itself or as a called process. */
    public Optional<String> rootOf(String instanceId) {
        var query = history.createHistoricProcessInstanceQuery().processInstanceId(instanceId);
        return Visitor.bypassingRights(identity, () -> Optional.ofNullable(query.singleResult()))
                .map(HistoricProcessInstance::getRootProcessInstanceId);
    }

    /** An open or finished user task. */
    public Optional<HistoricTaskInstance> task(String taskId) {
        var query = history.createHistoricTaskInstanceQuery().taskId(taskId);
        return Visitor.bypassingRights(identity, () -> Optional.ofNullable(query.singleResult()));
    }

    public RunFacts facts(HistoricProcessInstance root) {
        return find(root.getId()).orElseThrow(() -> unknown(root.getId()));
    }

    /** Appends the outstanding items. The end's name alone could say "off" and hide that volumes were not flushed. */
    private static RunFacts facts(RunRow run, @Nullable Definition deployed, List<OutstandingItem> outstanding) {
        // the reason of a failure already names the nodes that are still on
        boolean hasFailed = RunRow.FAILED.equals(run.outcome());
        return new RunFacts(
                run.id(),
                deployed == null
                        ? new RunbookVersion(
                                run.definitionId(), run.runbook(), run.runbook(), versionIn(run.definitionId()), true)
                        : new RunbookVersion(deployed.id(), run.runbook(), deployed.name(), deployed.version()),
                run.cluster(),
                run.node(),
                Objects.requireNonNullElse(run.person(), ""),
                run.reason(),
                run.startedAt(),
                run.endedAt(),
                run.outcome(),
                run.ending() == null
                        ? null
                        : Stream.concat(
                                        Stream.of(run.ending()),
                                        outstanding.stream()
                                                .filter(item -> !hasFailed || item.kind() != OutstandingKind.NODES_ON)
                                                .map(OutstandingItem::phrase))
                                .collect(Collectors.joining(", ")),
                run.state() == RunState.running ? List.of() : outstanding,
                run.state());
    }

    static RunbookVersion runbook(HistoricProcessInstance instance) {
        String key = instance.getProcessDefinitionKey();
        String id = instance.getProcessDefinitionId();
        String name = Objects.requireNonNullElse(instance.getProcessDefinitionName(), key);
        Integer version = instance.getProcessDefinitionVersion();
        return new RunbookVersion(id, key, name, version == null ? versionIn(id) : version, version == null);
    }

    /** Reads the version of a deleted definition from its id, which has the form {@code key:version:number}. */
    private static int versionIn(String definitionId) {
        String[] parts = definitionId.split(":", -1);
        return parts.length == 3 && parts[1].matches("[0-9]{1,9}") ? Integer.parseInt(parts[1]) : 0;
    }
}
