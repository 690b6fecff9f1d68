package io.quiesce.automation.powerfailure;

import io.quiesce.automation.notifications.AutomaticAnswers;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the runs that a power failure drives or ends, and reads their questions. Uses the caller's transaction. */
@Component
final class PowerFailureRuns implements AutomaticAnswers {

    private static final String IS_TOLD = "exists (select 1 from power_failure_question q where q.task_id = t.id)";

    /**
     * Ties a shutdown run to a power failure.
     *
     * @param isOwn whether Quiesce has started the run, and not a person
     * @param reportedAt the time of the last report that was linked to the run
     * @param replaced how many runs it has replaced to get a new plan
     */
    record Link(String run, String cluster, boolean isOwn, Instant reportedAt, int replaced) {

        boolean belongsTo(PowerFailure failure) {
            return !reportedAt.isBefore(failure.failedAt());
        }
    }

    /** @param isTold whether an alarm has already asked people to answer the task */
    record OpenTask(String id, String key, String name, String run, boolean isClaimed, boolean isTold) {

        boolean isPlan() {
            return key.equals("Task_ApprovePlan");
        }

        boolean isFailure() {
            return key.equals("Task_ResolveFailure");
        }
    }

    /**
     * A run that must give up its cluster lock, so that the emergency shutdown can start.
     *
     * @param reported the cluster or site whose shutdown waits for the run
     */
    record Yielding(String run, String reported, String reportedBy, Instant since) {}

    private static final String SELECT = """
            select r.root_id as run, r.cluster, r.begun_by_it as is_own, r.reported_at, r.replaced_runs as replaced
                from power_failure_run r\s""";

    private final SqlClient database;
    private final Clock clock;

    PowerFailureRuns(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    /** Links a run to the failure's last report. For a run that is already linked, only that time is updated. */
    void link(String run, PowerFailure failure, boolean isOwn, int replaced) {
        Instant reported = failure.reportedAt();
        String update = "update power_failure_run set reported_at = ? where root_id = ?";
        String insert = """
                insert into power_failure_run (root_id, cluster, begun_by_it, reported_by, failed_at, reported_at, replaced_runs)
                values (?, ?, ?, ?, ?, ?, ?)""";
        if (database.update(update, reported, run) == 0) {
            database.update(insert, run, failure.cluster(), isOwn, failure.reportedBy(), reported, reported, replaced);
        }
    }

    /** Returns the link of this run or of its parent. */
    Optional<Link> findLink(String run) {
        String sql = SELECT + "where root_id = coalesce((select parent_id from child_run where child_id = ?), ?)";
        return database.sql(sql, run, run).optional(Link.class);
    }

    /** Returns the shutdowns of this failure, the latest first, without those that had to yield. */
    List<Link> findShutdowns(PowerFailure failure) {
        String rest = """
                join run on id = root_id where r.cluster = ? and reported_at >= ?
                and root_id not in (select root_id from yielding_run) order by started_at desc, replaced_runs desc""";
        return database.sql(SELECT + rest, failure.cluster(), failure.failedAt())
                .list(Link.class);
    }

    void addYielding(String run, PowerFailure failure) {
        String sql = "insert into yielding_run (root_id, reported, reported_by, since) values (?, ?, ?, ?)";
        database.update(sql, run, failure.cluster(), failure.reportedBy(), clock.instant());
    }

    /** Whether this run or its parent must make way for an emergency shutdown. */
    boolean yields(String run) {
        String sql =
                "select count(*) from yielding_run where root_id = ? or root_id in (select parent_id from child_run where child_id = ?)";
        return database.sql(sql, run, run).single(Long.class) > 0;
    }

    /** Returns the yielding runs that still hold a lock, or whose child does. */
    List<Yielding> findYielding() {
        String sql = """
                select root_id as run, reported, reported_by, since from yielding_run where root_id in (select
                    coalesce(lender, root_id) from lease)""";
        return database.sql(sql).list(Yielding.class);
    }

    /** Returns when the runs that yield to this failure last rebooted or switched on each host. */
    Map<Target, Instant> findBootRequests(PowerFailure failure) {
        String sql = """
                select c.cluster, c.node, max(c.sent_at) as sent_at from yielding_run y
                left join child_run k on k.parent_id = y.root_id join command c on c.root_id = coalesce(k.child_id, y.root_id)
                where y.reported = ? and y.since >= ? and (c.line = 'power on' or c.command_id like '%.reboot')
                group by c.cluster, c.node""";
        return database.sql(sql, failure.cluster(), failure.failedAt()).toMap(Target.class, Instant.class);
    }

    /** Returns the open tasks of any run and of its children. Those that people were told of come last. */
    List<OpenTask> findOpenTasks(String run) {
        String sql = """
                select t.id, coalesce(t.element, '') as "key", t.name, t.run,
                    t.assignee is not null as is_claimed, %s as is_told
                from %s t
                where t.run = ? or t.run in (select child_id from child_run where parent_id = ?)
                order by is_told, t.since, t.id""";
        return database.sql(sql.formatted(IS_TOLD, EngineViews.TASKS), run, run).list(OpenTask.class);
    }

    void markNotified(String shutdown, OpenTask task) {
        database.update("insert into power_failure_question (task_id, root_id) values (?, ?)", task.id(), shutdown);
    }

    void clearNotified(String shutdown) {
        database.update("delete from power_failure_question where root_id = ?", shutdown);
    }

    @Override
    public Set<String> pendingTasks() {
        String sql = """
                select t.id from %s t left join child_run c on c.child_id = t.run
                join power_failure_run r on r.root_id = coalesce(c.parent_id, t.run)
                join power_failure f on f.cluster = r.cluster
                where not f.settled and not %s""";
        return database.sql(sql.formatted(EngineViews.TASKS, IS_TOLD)).set(String.class);
    }
}
