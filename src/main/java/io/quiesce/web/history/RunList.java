package io.quiesce.web.history;

import io.quiesce.core.facts.Debt;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.AbortedRuns;
import io.quiesce.record.transcript.Debts;
import io.quiesce.run.catalogue.StepCatalogue;
import io.quiesce.run.lease.ReadOnlyRun;
import io.quiesce.run.lease.ReadOnlyRuns;
import io.quiesce.run.step.VariableRole;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.runbooks.deploy.DeletedHistory;
import io.quiesce.runbooks.deploy.DeletedInstance;
import io.quiesce.web.visitor.Visitor;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.camunda.bpm.engine.history.HistoricTaskInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads runs and their key facts from the engine's history. Thread-safe.
 *
 * <p>Cluster and reason come from the start values, the node from the business key, and the outcome from the end event.
 * Current variables are not used, because a user who completes a task can overwrite them.
 */
@Component
public final class RunList {

    public static final int MAX_INSTANCES = 200;

    private final HistoryService history;
    private final IdentityService identity;
    private final AbortedRuns aborted;
    private final Debts debts;
    private final DeletedHistory deleted;
    private final JdbcClient jdbc;
    private final List<String> reasonVariables;
    private final ReadOnlyRuns readOnly;

    RunList(
            HistoryService history,
            IdentityService identity,
            AbortedRuns aborted,
            Debts debts,
            DeletedHistory deleted,
            JdbcClient jdbc,
            StepCatalogue steps,
            ReadOnlyRuns readOnly) {
        this.history = history;
        this.identity = identity;
        this.aborted = aborted;
        this.debts = debts;
        this.deleted = deleted;
        this.jdbc = jdbc;
        this.reasonVariables = steps.variables().withRole(VariableRole.END_REASON);
        this.readOnly = readOnly;
    }

    /** The facts of these runs, in this order; one that does not exist is left out. */
    public List<RunFacts> facts(List<String> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        Map<String, HistoricProcessInstance> roots = new HashMap<>();
        var query = history.createHistoricProcessInstanceQuery().processInstanceIds(Set.copyOf(ids));
        Visitor.bypassingRights(identity, () -> query.listPage(0, ids.size()))
                .forEach(root -> roots.put(root.getId(), root));
        return factsOf(ids.stream().map(roots::get).filter(Objects::nonNull).toList());
    }

    public Optional<RunFacts> find(String runId) {
        return facts(List.of(runId)).stream().findFirst();
    }

    public Map<String, RunFacts> factsById(Stream<String> ids) {
        return facts(ids.distinct().toList()).stream().collect(Collectors.toMap(RunFacts::id, run -> run));
    }

    /** Returns the runs that are over and that no seal names, the latest first. Routine runs are not sealed. */
    public List<String> unsealed(int atMost) {
        String sql =
                """
                select p.ID_ from ACT_HI_PROCINST p
                where p.SUPER_PROCESS_INSTANCE_ID_ is null and p.END_TIME_ is not null
                  and not exists (select 1 from sealed_run s where s.run_id = p.ID_)
                  and not exists (select 1 from read_only_run r where r.root_id = p.ID_ and r.routine)
                  and not exists (select 1 from work w where w.root_id = p.ID_
                                  and w.state in ('QUEUED', 'RUNNING', 'ENDED', 'STUCK'))
                order by p.END_TIME_ desc fetch first %d rows only""";
        return jdbc.sql(sql.formatted(atMost))
                .query((row, index) -> row.getString(1))
                .list();
    }

    /** Returns the first process instances of a run, the root first; empty if there is no such run. */
    public List<HistoricProcessInstance> instances(String runId, int atMost) {
        var query = history.createHistoricProcessInstanceQuery()
                .rootProcessInstanceId(runId)
                .orderByProcessInstanceStartTime()
                .asc();
        if (rootOf(runId).isEmpty()) {
            // the phases of a run may outlive its own history, and must not pass for the run
            return List.of();
        }
        return Visitor.bypassingRights(identity, () -> query.listPage(0, atMost)).stream()
                .sorted(Comparator.comparing(instance -> !instance.getId().equals(runId)))
                .toList();
    }

    /** Returns the refusal for a run that cannot be read, which names its deletion if there was one. */
    public RequestRefused unknown(String runId) {
        return deleted.of(runId).stream()
                .filter(DeletedInstance::isRun)
                .map(run -> new RequestRefused(RequestRefused.Kind.UNKNOWN, run.sentence()))
                .findFirst()
                .orElseGet(() -> RequestRefused.unknown("run", runId));
    }

    /** Returns a sentence for each phase of a run whose history was deleted. */
    public List<String> deletedPhases(String runId) {
        Map<String, String> sentences = deleted.of(runId).stream()
                .collect(Collectors.toMap(DeletedInstance::instanceId, DeletedInstance::sentence));
        // earlier releases did not record a deletion
        return jdbc.sql(
                        """
                        select a.CALL_PROC_INST_ID_, coalesce(a.ACT_NAME_, a.ACT_ID_) from ACT_HI_ACTINST a
                        where a.ROOT_PROC_INST_ID_ = ? and a.CALL_PROC_INST_ID_ is not null
                        and not exists (select 1 from ACT_HI_PROCINST p where p.ID_ = a.CALL_PROC_INST_ID_)
                        order by a.START_TIME_""")
                .param(runId)
                .query((row, index) -> sentences.getOrDefault(
                        row.getString(1), "The history of the phase '%s' was deleted.".formatted(row.getString(2))))
                .list();
    }

    /** Why a run ended without its work done, as one of its steps said; empty if none did. */
    public Optional<String> endReason(String runId) {
        String sql = "select TEXT_ from ACT_HI_VARINST where PROC_INST_ID_ = ? and NAME_ = ?";
        return reasonVariables.stream()
                .flatMap(name -> jdbc.sql(sql).params(runId, name).query(String.class).list().stream())
                .filter(Objects::nonNull)
                .findFirst()
                .filter(reason -> !reason.isEmpty())
                .or(() -> readOnly.of(runId).map(ReadOnlyRun::why).filter(why -> !why.isEmpty()));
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
        return factsOf(List.of(root)).get(0);
    }

    private List<RunFacts> factsOf(List<HistoricProcessInstance> roots) {
        if (roots.isEmpty()) {
            return List.of();
        }
        List<String> ids = roots.stream().map(HistoricProcessInstance::getId).toList();
        Map<String, Map<String, String>> startValues = startValues(ids);
        Map<String, HistoricEnd> ends = ends(ids);
        aborted.of(ids).forEach((id, abort) -> {
            String name = "Aborted by %s: %s".formatted(abort.person(), abort.reason());
            ends.put(id, new HistoricEnd(UndrawnAbort.OUTCOME, name));
        });
        Map<String, List<Debt>> owed = debts.of(ids);
        Map<String, Answer> answers = planAnswers(ids);
        answers.forEach(
                (id, answer) -> ends.put(id, new HistoricEnd(answer.outcome(), "Plan only: " + answer.label())));
        return roots.stream()
                .map(root -> facts(
                        root,
                        answers.containsKey(root.getId()) ? RunState.planned : state(root),
                        startValues.getOrDefault(root.getId(), Map.of()),
                        ends.get(root.getId()),
                        owed.getOrDefault(root.getId(), List.of())))
                .toList();
    }

    /** Returns the answers of those runs that were plan-only and have ended. */
    private Map<String, Answer> planAnswers(List<String> ids) {
        Map<String, Answer> answers = new HashMap<>();
        for (ReadOnlyRun run : readOnly.of(ids)) {
            Answer answer = run.answer();
            if (run.kind() == ReadOnlyRun.Kind.PLAN_ONLY && run.endedAt() != null && answer != null) {
                answers.put(run.id(), answer);
            }
        }
        return answers;
    }

    private static RunFacts facts(
            HistoricProcessInstance root,
            RunState state,
            Map<String, String> startValues,
            @Nullable HistoricEnd end,
            List<Debt> owed) {
        String businessKey = Objects.requireNonNullElse(root.getBusinessKey(), "");
        return new RunFacts(
                root.getId(),
                runbook(root),
                startValues.getOrDefault("cluster", businessKey),
                node(businessKey, startValues),
                Objects.requireNonNullElse(root.getStartUserId(), ""),
                startValues.getOrDefault("reason", ""),
                root.getStartTime().toInstant(),
                root.getEndTime() == null ? null : root.getEndTime().toInstant(),
                end != null && hasOutcome(state, end) ? end.id() : null,
                ending(root, state, end, owed),
                state == RunState.running ? List.of() : owed,
                state);
    }

    /** The business key is the cluster, or cluster and node with a slash between; neither name has one. It cuts a long batch. */
    private static String node(String businessKey, Map<String, String> startValues) {
        int slash = businessKey.indexOf('/');
        String node = slash < 0 ? "" : businessKey.substring(slash + 1);
        return node.endsWith("…") ? startValues.getOrDefault("node", node) : node;
    }

    private static RunState state(HistoricProcessInstance root) {
        if (root.getEndTime() == null) {
            return RunState.running;
        }
        // REST and Cockpit set "externally terminated"; the Java API sets only a delete reason
        boolean isDeleted = root.getDeleteReason() != null
                || HistoricProcessInstance.STATE_EXTERNALLY_TERMINATED.equals(root.getState());
        return isDeleted ? RunState.deleted : RunState.ended;
    }

    /** A run aborted without an abort handler has an outcome too, although the engine records it as deleted. */
    private static boolean hasOutcome(RunState state, HistoricEnd end) {
        return state == RunState.ended || state == RunState.planned || end.id().equals(UndrawnAbort.OUTCOME);
    }

    private static @Nullable String ending(
            HistoricProcessInstance root, RunState state, @Nullable HistoricEnd end, List<Debt> owed) {
        if (end != null && end.id().equals(UndrawnAbort.OUTCOME)) {
            return withDebts(end.name(), owed);
        }
        return switch (state) {
            case running -> null;
            case ended, planned -> withDebts(end == null ? "Ended" : end.name(), owed);
            case deleted ->
                withDebts(root.getDeleteReason() == null ? "Deleted" : "Deleted: " + root.getDeleteReason(), owed);
        };
    }

    /** Appends the debts. The end's name alone could say "off" and hide that volumes were not flushed. */
    private static String withDebts(String end, List<Debt> owed) {
        return Stream.concat(Stream.of(end), owed.stream().map(Debt::phrase)).collect(Collectors.joining(", "));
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

    private Map<String, Map<String, String>> startValues(Collection<String> ids) {
        // start values carry the id of the process instance as their activity instance id
        Map<String, Map<String, String>> values = firstValues("ACT_INST_ID_", ids);
        // a timer gives none, so they are inputs of the first task
        List<String> others = ids.stream()
                .filter(id -> !values.getOrDefault(id, Map.of()).keySet().containsAll(List.of("cluster", "reason")))
                .toList();
        if (!others.isEmpty()) {
            values.putAll(firstValues("PROC_INST_ID_", others));
        }
        return values;
    }

    private Map<String, Map<String, String>> firstValues(String column, Collection<String> ids) {
        Map<String, Map<String, String>> values = new HashMap<>();
        jdbc.sql(
                        """
                        select PROC_INST_ID_, NAME_, TEXT_ from ACT_HI_DETAIL
                        where %s in (:ids) and NAME_ in ('cluster', 'reason', 'node') and TEXT_ is not null
                        order by TIME_, SEQUENCE_COUNTER_"""
                                .formatted(column))
                .param("ids", ids)
                .query(row -> {
                    values.computeIfAbsent(row.getString(1), id -> new HashMap<>())
                            .putIfAbsent(row.getString(2), row.getString(3));
                });
        return values;
    }

    private record HistoricEnd(String id, String name) {}

    /**
     * Returns the end event that each run reached. For an interrupted run, such as an aborted one, the engine records
     * the event sub-process instead. The last end event in the run's history is used then.
     */
    private Map<String, HistoricEnd> ends(Collection<String> ids) {
        Map<String, HistoricEnd> ends = ends(ids, "a.ACT_ID_ = p.END_ACT_ID_");
        List<String> others = ids.stream().filter(id -> !ends.containsKey(id)).toList();
        if (!others.isEmpty()) {
            ends.putAll(ends(others, "p.END_ACT_ID_ is not null"));
        }
        return ends;
    }

    private Map<String, HistoricEnd> ends(Collection<String> ids, String condition) {
        Map<String, HistoricEnd> ends = new HashMap<>();
        jdbc.sql(
                        """
                        select p.ID_, a.ACT_ID_, coalesce(a.ACT_NAME_, a.ACT_ID_) from ACT_HI_PROCINST p
                        join ACT_HI_ACTINST a on a.PROC_INST_ID_ = p.ID_ and %s
                        where p.ID_ in (:ids) and a.ACT_TYPE_ like '%%EndEvent'
                        order by a.START_TIME_, a.SEQUENCE_COUNTER_"""
                                .formatted(condition))
                .param("ids", ids)
                .query(row -> {
                    ends.put(row.getString(1), new HistoricEnd(row.getString(2), row.getString(3)));
                });
        return ends;
    }
}
