package io.quiesce.web.control;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.row.RunState;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunQuery;
import io.quiesce.web.history.RunSearch;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.visitor.Visitor;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.history.HistoricVariableUpdate;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the runbook and values to repeat a run that has ended. Thread-safe. */
@Component
public final class RepeatedRun {

    static final String NOT_AFTER = "notAfter";

    private static final String NAME = "Run again";
    private static final String PURPOSE =
            "Starts “%s” again, with the same values. You see a new plan before anything is done.";

    private final JdbcClient jdbc;
    private final HistoryService history;
    private final IdentityService identity;
    private final RunSearch search;
    private final StartableRunbooks startable;
    private final Clock clock;

    RepeatedRun(
            JdbcClient jdbc,
            HistoryService history,
            IdentityService identity,
            RunSearch search,
            StartableRunbooks startable,
            Clock clock) {
        this.jdbc = jdbc;
        this.history = history;
        this.identity = identity;
        this.search = search;
        this.startable = startable;
        this.clock = clock;
    }

    /** Returns empty if the runbook is gone, or if a power failure started the run. */
    public Optional<StartButton> button(RunFacts run) {
        String runbook = run.runbook().key();
        boolean repeatable =
                startable.runbooks().stream().anyMatch(each -> each.key().equals(runbook))
                        && !isOfPowerFailure(run.id());
        String action = "/runs/%s/again".formatted(run.id());
        return repeatable
                ? Optional.of(
                        new StartButton(NAME, PURPOSE.formatted(run.runbook().name()), runbook, run.node(), action))
                : Optional.empty();
    }

    /** Like {@link #button}, for a new plan with the very same values. It asks only for the reason. */
    public Optional<StartButton> withSameValues(RunFacts run) {
        return button(run)
                .map(its -> new StartButton(
                        its.label(), its.purpose(), its.runbook(), its.node(), its.action() + "?same=true"));
    }

    private boolean isOfPowerFailure(String runId) {
        return !jdbc.sql("select root_id from power_failure_run where root_id = ? and begun_by_it")
                .param(runId)
                .query(String.class)
                .list()
                .isEmpty();
    }

    /** Whether the run has ended because every answer to its plan was a rejection, and no runbook follows its end. */
    public boolean isRejected(RunFacts run) {
        if (run.state() != RunState.ended
                || startable.ends().findReachedBy(run).flatMap(RunbookEnd::next).isPresent()) {
            return false;
        }
        List<String> answers = jdbc.sql("select choice from decision where root_id = ? and task = 'Task_ApprovePlan'")
                .param(run.id())
                .query(String.class)
                .list();
        return !answers.isEmpty() && answers.stream().allMatch("reject"::equals);
    }

    /** Whether no other run has taken the lock of its cluster since. */
    public boolean isLast(RunFacts run) {
        RunQuery ofCluster = RunQuery.of(Map.of("cluster", run.cluster(), "kind", "maintenance"), ZoneOffset.UTC);
        return search.all(ofCluster, 1).equals(List.of(run.id()));
    }

    /** Whether a run has taken the lock of the cluster since this one started. */
    public boolean hasSuccessor(RunFacts run) {
        String since = run.started().plusMillis(1).toString();
        RunQuery later =
                RunQuery.of(Map.of("cluster", run.cluster(), "kind", "maintenance", "from", since), ZoneOffset.UTC);
        return !search.all(later, 1).isEmpty();
    }

    /** Returns the start values for a form, without those that held only for that night: its times and what was left out. */
    public Map<String, String> texts(String runId) {
        Map<String, String> texts = new HashMap<>();
        values(runId).forEach((name, value) -> texts.put(name, Objects.toString(((TypedValue) value).getValue(), "")));
        texts.keySet().removeAll(Set.of(WaitingRun.NOT_BEFORE, NOT_AFTER, ClusterLock.LEAVE_OUT));
        return texts;
    }

    /** Returns the variables that the run was started with, without a time window that has opened. */
    public Map<String, Object> values(String runId) {
        Map<String, Object> values = new HashMap<>();
        var query = history.createHistoricDetailQuery()
                .processInstanceId(runId)
                .variableUpdates()
                .initial()
                .disableCustomObjectDeserialization();
        List<HistoricVariableUpdate> given = Visitor.bypassingRights(identity, query::list).stream()
                .map(HistoricVariableUpdate.class::cast)
                .toList();
        given.forEach(each -> values.put(each.getVariableName(), each.getTypedValue()));
        if (given.stream().anyMatch(this::isPastStart)) {
            values.keySet().removeAll(Set.of(WaitingRun.NOT_BEFORE, NOT_AFTER));
        }
        return values;
    }

    private boolean isPastStart(HistoricVariableUpdate given) {
        if (!given.getVariableName().equals(WaitingRun.NOT_BEFORE)) {
            return false;
        }
        String time = Objects.toString(given.getValue(), "").strip();
        return !time.isEmpty()
                && TimeFormat.read(time, given.getTime().toInstant()).isBefore(clock.instant());
    }
}
