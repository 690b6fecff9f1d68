package io.quiesce.runs.search;

import io.quiesce.runs.history.NextRunbook;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunState;
import io.quiesce.runs.history.StartableRunbooks;
import io.quiesce.runs.visitor.Visitor;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.history.HistoricVariableUpdate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the runbook and values to repeat a run whose plan was rejected. That run changed nothing. Thread-safe. */
@Component
public final class RepeatedRun {

    private static final String NAME = "Start again";
    private static final String PURPOSE = "With the same values. You see a new plan before anything is done.";

    private final JdbcClient jdbc;
    private final HistoryService history;
    private final IdentityService identity;
    private final RunSearch search;
    private final StartableRunbooks startable;

    RepeatedRun(
            JdbcClient jdbc,
            HistoryService history,
            IdentityService identity,
            RunSearch search,
            StartableRunbooks startable) {
        this.jdbc = jdbc;
        this.history = history;
        this.identity = identity;
        this.search = search;
        this.startable = startable;
    }

    /** Returns the runbook if the run's plan was rejected and the runbook can still be started. */
    public Optional<NextRunbook> of(RunFacts run) {
        String runbook = run.runbook().key();
        boolean repeatable = run.state() == RunState.ended
                && startable.ends().next(run).isEmpty()
                && isRejected(run.id())
                && startable.runbooks().stream().anyMatch(each -> each.key().equals(runbook));
        return repeatable ? Optional.of(new NextRunbook(runbook, NAME, PURPOSE)) : Optional.empty();
    }

    /** Whether every answer to the plan was a rejection. False for a run that a power failure started. */
    private boolean isRejected(String runId) {
        List<String> answers = jdbc.sql(
                        """
                        select choice from decision
                        where root_id = :run and task = 'Task_ApprovePlan'
                            and not exists (select 1 from power_failure_run f where f.root_id = :run and f.begun_by_it)""")
                .param("run", runId)
                .query(String.class)
                .list();
        return !answers.isEmpty() && answers.stream().allMatch("reject"::equals);
    }

    /** Whether no other run was started on its cluster since. */
    public boolean isLast(RunFacts run) {
        RunQuery ofCluster = RunQuery.of(Map.of("cluster", run.cluster()), ZoneOffset.UTC);
        return search.all(ofCluster, 1).equals(List.of(run.id()));
    }

    /** Returns the variables that the run was started with. */
    public Map<String, Object> values(String runId) {
        Map<String, Object> values = new HashMap<>();
        var query = history.createHistoricDetailQuery()
                .processInstanceId(runId)
                .variableUpdates()
                .initial()
                .disableCustomObjectDeserialization();
        Visitor.bypassingRights(identity, query::list).stream()
                .map(HistoricVariableUpdate.class::cast)
                .forEach(given -> values.put(given.getVariableName(), given.getTypedValue()));
        return values;
    }
}
