package io.quiesce.run.execution;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlClient.BoundStatement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * The work queue, with one row for each execution of a step. Each update is one statement that checks the expected
 * state.
 */
@Component
final class WorkRows {

    private static final String OPEN = "('QUEUED', 'RUNNING', 'ENDED', 'STUCK')";
    private static final int MAX_PROBLEM = 4000;

    /** One round of a work item. */
    record WorkRound(String id, int round) {}

    private static final String SELECT = """
            select id, root_id as run_id, instance_id, activity_instance_id, runbook, step, bean, person, inputs,
                state, round, tries, created_at, outcome from work\s""";

    private static final RowMapper<WorkItem> MAPPER =
            RecordMapper.of(WorkItem.class, Map.of("inputs", json -> Json.readMap("the inputs of a step", json)));

    private final SqlClient database;
    private final Clock clock;
    private final String owner;
    private final String incarnation;

    WorkRows(JdbcClient jdbc, Clock clock, Presence presence) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
        this.owner = presence.name();
        this.incarnation = presence.incarnation();
    }

    void insert(WorkItem item) {
        Instant created = item.createdAt();
        String sql = """
                insert into work (id, root_id, instance_id, activity_instance_id, runbook, step, bean,
                    person, inputs, state, due_at, round, created_at)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, 'QUEUED', ?, 0, ?)""";
        database.update(
                sql,
                item.id(),
                item.runId(),
                item.instanceId(),
                item.activityInstanceId(),
                item.runbook(),
                item.step(),
                item.bean(),
                item.person(),
                Json.write(item.inputs()),
                created,
                created);
    }

    /** Claims a queued row. Returns false if it is no longer queued or this engine has been replaced. */
    boolean claim(String id) {
        String sql = """
                update work set state = 'RUNNING', owner = ?, heartbeat = current_timestamp
                where id = ? and state = 'QUEUED'""";
        return unlessReplaced(sql, owner, id).update() == 1;
    }

    /** Whether this engine is still running this work. If not, it must send no more commands. */
    boolean isRunningHere(String id) {
        String sql = "select count(*) from work where id = ? and state = 'RUNNING' and owner = ?";
        return countsAny(unlessReplaced(sql, id, owner));
    }

    /** Whether the work is still this engine's. Cancelled work counts, since it may still record what it did. */
    boolean isOurs(String id) {
        String sql = "select count(*) from work where id = ? and state in ('RUNNING', 'CANCELLED') and owner = ?";
        return countsAny(unlessReplaced(sql, id, owner));
    }

    /** Stores the outcome. Returns false if the work was cancelled or taken over meanwhile. */
    boolean end(String id, String outcome) {
        String sql = """
                update work set state = 'ENDED', outcome = ?, ended_at = ?, heartbeat = current_timestamp
                where id = ? and state = 'RUNNING' and owner = ?""";
        return unlessReplaced(sql, outcome, now(), id, owner).update() == 1;
    }

    /**
     * Requeues the work for later. Returns false if it was cancelled or taken over meanwhile.
     *
     * @param tries the number of consecutive transient failures so far
     */
    boolean postpone(String id, Duration after, int tries) {
        String sql = """
                update work set state = 'QUEUED', owner = null, due_at = ?, round = round + 1, tries = ?
                where id = ? and state = 'RUNNING' and owner = ?""";
        return unlessReplaced(sql, now().plus(after), tries, id, owner).update() == 1;
    }

    /** Closes the row just before its token moves. Returns false if another thread got there first. */
    boolean close(String id) {
        String sql = "update work set state = 'CLOSED' where id = ? and state = 'ENDED'";
        return database.update(sql, id) == 1;
    }

    /** Marks the work as stuck. Returns false if it has left the given state or another engine runs it. */
    boolean markStuck(String id, WorkState from, String problem) {
        String sql = """
                update work set state = 'STUCK', problem = ?
                where id = ? and state = ? and (state = 'ENDED' or owner = ?)""";
        return database.update(sql, cut(problem), id, from, owner) == 1;
    }

    /** Also replaces zero bytes, which PostgreSQL cannot store in text. */
    private static String cut(String problem) {
        String storable = problem.replace('\0', '\uFFFD');
        return storable.length() <= MAX_PROBLEM ? storable : storable.substring(0, MAX_PROBLEM);
    }

    /** Resets a stuck row to ENDED if it has an outcome, or else to QUEUED. Returns false if it is not stuck. */
    boolean unstick(String id) {
        String sql = """
                update work set state = case when outcome is null then 'QUEUED' else 'ENDED' end,
                    problem = null, owner = null, due_at = ?, heartbeat = current_timestamp
                where id = ? and state = 'STUCK'""";
        return database.update(sql, now(), id) == 1;
    }

    List<String> findStuck(String runId) {
        return ids("select id from work where root_id = ? and state = 'STUCK' order by created_at", runId);
    }

    /** Cancels the run's stuck work outside its diagram, such as a clean-up. Returns whether there was any. */
    boolean cancelStuckBeside(String runId) {
        String sql = """
                update work set state = 'CANCELLED', ended_at = ?
                where root_id = ? and activity_instance_id is null and state = 'STUCK'""";
        return database.update(sql, now(), runId) > 0;
    }

    void cancel(String id) {
        String sql = "update work set state = 'CANCELLED', ended_at = ? where id = ? and state in " + OPEN;
        database.update(sql, now(), id);
    }

    /** The unfinished work of a waiting step. */
    Optional<String> findOpen(String activityInstanceId) {
        String sql = "select id from work where activity_instance_id = ? and state in " + OPEN;
        return database.sql(sql, activityInstanceId).optional(String.class);
    }

    /** Returns this bean's unfinished work that runs alongside a user task. */
    List<String> findOpenBeside(String instanceId, String question, String bean) {
        String sql = """
                select id from work
                where instance_id = ? and step = ? and bean = ? and activity_instance_id is null
                  and state in %s""".formatted(OPEN);
        return ids(sql, instanceId, question, bean);
    }

    Optional<WorkItem> find(String id) {
        String sql = SELECT + "where id = ?";
        return database.sql(sql, id).optional(MAPPER);
    }

    /** Whether the run has unfinished work for this bean outside its diagram. Stuck work counts as unfinished. */
    boolean hasOpenForRun(String runId, String bean) {
        String sql = """
                select count(*) from work
                where root_id = ? and bean = ? and activity_instance_id is null and state in %s""".formatted(OPEN);
        return countsAny(database.sql(sql, runId, bean));
    }

    /** Returns the runs that are active in Camunda or have unfinished work, such as the clean-up after a deletion. */
    Set<String> findActiveRuns(Set<String> runIds) {
        String sql = """
                select run from %s r where run in (:roots)
                union select root_id from work where root_id in (:roots) and state in %s""".formatted(EngineViews.ACTIVE_RUNS, OPEN);
        return database.sql(sql).param("roots", runIds).set(String.class);
    }

    List<String> findDue(int limit) {
        return ids("select id from work where state = 'QUEUED' and due_at <= ? order by due_at limit " + limit, now());
    }

    /** Makes the queued work of a run due now, and returns it. */
    List<String> makeDue(String runId) {
        database.update("update work set due_at = ? where root_id = ? and state = 'QUEUED'", now(), runId);
        return ids("select id from work where root_id = ? and state = 'QUEUED'", runId);
    }

    /** Whether the run has queued work that has been due for at least this long. */
    boolean isDueFor(String runId, Duration time) {
        String sql = "select count(*) from work where root_id = ? and state = 'QUEUED' and due_at <= ?";
        return countsAny(database.sql(sql, runId, now().minus(time)));
    }

    /** Returns the work that ended at least this long ago and whose token has not moved. */
    List<String> endedFor(Duration time) {
        return ids("select id from work where state = 'ENDED' and heartbeat <= %s order by heartbeat"
                .formatted(EngineRows.ago(time)));
    }

    void heartbeat() {
        database.update("update work set heartbeat = current_timestamp where owner = ? and state = 'RUNNING'", owner);
    }

    /** Returns the ids that this engine has lost: cancelled, requeued or claimed by another engine. */
    List<String> findLost(Collection<String> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        String sql = "select id from work where id in (:ids) and (state in ('CANCELLED', 'QUEUED') or owner <> :owner)";
        return database.sql(sql).param("ids", ids).param("owner", owner).list(String.class);
    }

    List<WorkRound> runningHere() {
        String sql = "select id, round from work where owner = ? and state = 'RUNNING'";
        return database.sql(sql, owner).list(WorkRound.class);
    }

    /** Requeues work that this engine has stopped running. Returns false if the row has changed meanwhile. */
    boolean requeue(WorkRound running) {
        String sql = """
                update work set state = 'QUEUED', owner = null, due_at = ?
                where id = ? and round = ? and owner = ? and state = 'RUNNING'""";
        return unlessReplaced(sql, now(), running.id(), running.round(), owner).update() == 1;
    }

    /** Requeues the running work of other engines that have been silent for longer than the given time. */
    int takeOver(Duration silence) {
        String sql = """
                update work set state = 'QUEUED', owner = null, due_at = ?
                where state = 'RUNNING' and owner <> ? and heartbeat < %s""".formatted(EngineRows.ago(silence));
        return unlessReplaced(sql, now(), owner).update();
    }

    /**
     * Whether another live engine still holds cancelled work of the run. That engine calls {@link #releaseCancelled} once it
     * notices. For an item outside the diagram, running work counts too.
     */
    boolean isBlockedElsewhere(WorkItem item, Duration silence) {
        String states = item.movesToken() ? "('CANCELLED')" : "('RUNNING', 'CANCELLED')";
        String sql = """
                select count(*) from work w join engine e on e.name = w.owner
                where w.root_id = ? and w.id <> ? and w.owner <> ? and w.state in %s and e.heartbeat >= %s""".formatted(states, EngineRows.ago(silence));
        return countsAny(database.sql(sql, item.runId(), item.id(), owner));
    }

    /** Returns the cancelled work that this engine has not yet released with {@link #releaseCancelled}. */
    List<String> cancelledHere() {
        return ids("select id from work where owner = ? and state = 'CANCELLED'", owner);
    }

    /** Records that this engine has stopped running this cancelled work. */
    void releaseCancelled(String id) {
        database.update("update work set owner = null where id = ? and owner = ? and state = 'CANCELLED'", id, owner);
    }

    /** Narrows the statement so that it matches no row once another engine of the same name has replaced this one. */
    private BoundStatement unlessReplaced(String sql, Object... values) {
        String stillUs = " and exists (select 1 from engine where engine.name = ? and engine.incarnation = ?)";
        return database.sql(sql + stillUs, values).params(owner, incarnation);
    }

    private List<String> ids(String sql, Object... values) {
        return database.sql(sql, values).list(String.class);
    }

    private static boolean countsAny(BoundStatement count) {
        return count.single(Long.class) > 0;
    }

    private Instant now() {
        return Instant.now(clock);
    }
}
