package io.quiesce.run.series;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.core.facts.Finding;
import io.quiesce.record.transcript.NeededRuns;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores each series. How a turn has ended is not stored: it is read from the child run, so it is right even if the
 * series was aborted meanwhile. Thread-safe; works in the caller's transaction.
 */
@Component
public final class SeriesStore implements NeededRuns {

    private static final String SUBJECT = "a series";

    private static final String SELECT = """
            select root_id, cluster, runbook, planning, pace, begun_at, pause_requested_by, paused_at, paused_in,
                paused_after_first from series\s""";

    private static final String SELECT_TURNS =
            "select body, state, attempt, refusal, skipped_by, skipped_at from series_turn ";

    private final SqlClient database;
    private final ChildRuns children;
    private final Transcript transcript;
    private final Clock clock;

    public SeriesStore(JdbcClient jdbc, ChildRuns children, Transcript transcript, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.children = children;
        this.transcript = transcript;
        this.clock = clock;
    }

    /** Returns empty if the run is no series, or has not listed its turns yet. Sends at most three queries. */
    public Optional<Series> find(String runId) {
        return withoutTurns(runId).map(this::withAllTurns);
    }

    private Optional<Series> withoutTurns(String runId) {
        return database.sql(SELECT + "where root_id = ?", runId).optional((row, index) -> read(row));
    }

    /** Returns the series with only its first waiting turns that are not {@link #markPlanned marked as planned}. */
    public Optional<Series> withTurnsToPlan(String runId, int limit) {
        String sql = SELECT_TURNS + """
            where root_id = ? and is_planned = false and state = 'WAITING'
            order by root_id, is_planned, place fetch first %d rows only""";
        return withoutTurns(runId)
                .map(series -> withTurns(
                        series,
                        sql.formatted(limit),
                        key -> children.findByTurn(runId, key).orElse(null)));
    }

    public void markPlanned(String runId, String turn) {
        update("update series_turn set is_planned = true where root_id = ? and name = ?", runId, turn);
    }

    /** Returns the latest other series that began to run this runbook on the cluster. */
    public Optional<Series> findPrevious(String runId, String cluster, String runbook) {
        String sql = """
                select root_id from series where cluster = ? and runbook = ? and root_id <> ? and begun_at is not null
                order by begun_at desc fetch first 1 rows only""";
        return database.sql(sql, cluster, runbook, runId).optional(String.class).flatMap(this::find);
    }

    /**
     * Keeps the latest series of each cluster and runbook, because a later one may continue with its remaining nodes.
     */
    @Override
    public Set<String> neededRunIds() {
        String sql = """
                select root_id from series s where begun_at =
                    (select max(begun_at) from series where cluster = s.cluster and runbook = s.runbook)""";
        return database.sql(sql).set(String.class);
    }

    /** Stores the turns of a run, replacing any earlier ones. */
    public void saveTurns(ClusterLock lock, String planning, Listing listing, Pace pace) {
        String runId = lock.runId();
        transcript.write(() -> {
            database.update("delete from series where root_id = ?", runId);
            database.update(
                    "insert into series (root_id, cluster, runbook, planning, pace, findings) values (?, ?, ?, ?, ?, ?)",
                    runId,
                    lock.cluster(),
                    listing.runbook(),
                    planning,
                    Json.write(pace),
                    Json.write(listing.findings()));
            int place = 0;
            for (Turn turn : listing.turns()) {
                insert(runId, place++, turn, TurnState.WAITING);
            }
            for (String node : listing.notNeeded()) {
                insert(runId, place++, new Turn(node, List.of(node), ""), TurnState.NOT_NEEDED);
            }
        });
    }

    private void insert(String runId, int place, Turn turn, TurnState state) {
        String sql = "insert into series_turn (root_id, name, place, body, state) values (?, ?, ?, ?, ?)";
        database.update(sql, runId, turn.name(), place, Json.write(turn), state);
    }

    /** Returns the findings of the run's {@link Listing}. */
    public List<Finding> findings(String runId) {
        String json = database.sql("select findings from series where root_id = ?", runId)
                .single(String.class);
        return List.of(Json.read(SUBJECT, json, Finding[].class));
    }

    /** Records that the series is at work: it has begun, and is not paused. */
    public void markRunning(String runId) {
        update(
                "update series set begun_at = coalesce(begun_at, ?), paused_at = null, paused_in = null where root_id = ?",
                clock.instant(),
                runId);
    }

    public void pause(Series series, String workId) {
        update("""
                update series set paused_at = ?, paused_in = ?, pause_requested_by = null, paused_after_first = ?
                where root_id = ?""", clock.instant(), workId, series.first(TurnState.DONE).isPresent(), series.runId());
    }

    /** Begins a new attempt. Returns false if a person has just skipped the turn, or asked for a pause. */
    public boolean begin(String runId, String turn) {
        return update("""
                update series_turn t set state = 'RUNNING', attempt = attempt + 1, refusal = ''
                where root_id = ? and name = ? and state = 'WAITING'
                and exists (select 1 from series s where s.root_id = t.root_id and pause_requested_by is null)""", runId, turn);
    }

    /** Ends a turn that has begun and needs no child run, because its cluster is off. */
    public void finish(String runId, String turn) {
        update("update series_turn set state = 'DONE' where root_id = ? and name = ?", runId, turn);
    }

    /** Records why a run of the turn could not be started. */
    public void saveRefusal(String runId, String turn, String why) {
        update("update series_turn set refusal = ? where root_id = ? and name = ?", Finding.abridged(why), runId, turn);
    }

    /** @param person null to withdraw the request */
    boolean requestPause(String runId, @Nullable String person) {
        String sql =
                "update series set pause_requested_by = ? where root_id = ? and paused_at is null and pause_requested_by is "
                        + (person == null ? "not null" : "null");
        return database.update(sql, person, runId) == 1;
    }

    /** Returns false if the turn has moved on since it was read. */
    public boolean skip(String runId, TurnProgress turn, String person) {
        return update("""
                update series_turn set state = 'SKIPPED', skipped_by = ?, skipped_at = ?
                where root_id = ? and name = ? and attempt = ? and state <> 'SKIPPED'""", person, clock.instant(), runId, turn.name(), turn.attempt());
    }

    /** Returns false if the turn no longer waits. */
    public boolean markNotNeeded(String runId, TurnProgress turn) {
        String sql = "update series_turn set state = 'NOT_NEEDED' where root_id = ? and name = ? and state = 'WAITING'";
        return update(sql, runId, turn.name());
    }

    /** Returns false if the turn has moved on since it was read. */
    public boolean requeue(String runId, TurnProgress turn) {
        return update("""
                update series_turn set state = 'WAITING', skipped_by = null, skipped_at = null
                where root_id = ? and name = ? and attempt = ? and state <> 'WAITING'""", runId, turn.name(), turn.attempt());
    }

    private boolean update(String sql, Object... values) {
        AtomicBoolean updated = new AtomicBoolean();
        transcript.write(() -> updated.set(database.update(sql, values) == 1));
        return updated.get();
    }

    private static Series read(ResultSet row) throws SQLException {
        Instant begun = SqlTimes.readOrNull(row, "begun_at");
        Instant paused = SqlTimes.readOrNull(row, "paused_at");
        return new Series(
                row.getString("root_id"),
                row.getString("cluster"),
                row.getString("runbook"),
                row.getString("planning"),
                Json.read(SUBJECT, row.getString("pace"), Pace.class),
                List.of(),
                begun,
                row.getString("pause_requested_by"),
                paused == null ? null : new Series.Pause(paused, row.getString("paused_in")),
                row.getBoolean("paused_after_first"));
    }

    private Series withAllTurns(Series series) {
        Map<String, ChildRun> runs = new HashMap<>();
        children.findByParent(series.runId()).forEach(child -> runs.put(child.turn(), child));
        return withTurns(series, SELECT_TURNS + "where root_id = ? order by place", runs::get);
    }

    private Series withTurns(Series series, String sql, Function<String, @Nullable ChildRun> runs) {
        List<TurnProgress> turns =
                database.sql(sql, series.runId()).list((row, index) -> readTurn(row, series.planning(), runs));
        return new Series(
                series.runId(),
                series.cluster(),
                series.runbook(),
                series.planning(),
                series.pace(),
                turns,
                series.begunAt(),
                series.pauseRequestedBy(),
                series.paused(),
                series.hasPausedAfterFirst());
    }

    private static TurnProgress readTurn(ResultSet row, String planning, Function<String, @Nullable ChildRun> runs)
            throws SQLException {
        Turn turn = Json.read(SUBJECT, row.getString("body"), Turn.class);
        int attempt = row.getInt("attempt");
        ChildRun child = runs.apply(TurnProgress.childKey(turn.name(), attempt));
        String refusal = row.getString("refusal");
        TurnState stored = TurnState.valueOf(row.getString("state"));
        Instant skipped = SqlTimes.readOrNull(row, "skipped_at");
        return new TurnProgress(
                turn,
                stored == TurnState.RUNNING ? stateOf(child, refusal) : stored,
                attempt,
                runs.apply(Series.planKey(planning, turn.name())),
                child,
                refusal,
                skipped == null ? null : new TurnProgress.Skip(row.getString("skipped_by"), skipped));
    }

    private static TurnState stateOf(@Nullable ChildRun child, String refusal) {
        if (child == null) {
            return refusal.isEmpty() ? TurnState.RUNNING : TurnState.FAILED;
        }
        if (child.endedAt() == null) {
            return TurnState.RUNNING;
        }
        return child.good() ? TurnState.DONE : TurnState.FAILED;
    }
}
