package io.quiesce.run.row;

import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlTimes;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Reads and writes the table {@code run}. Thread-safe; works in the caller's transaction. */
@Component
public final class RunRows {

    private static final int BATCH_SIZE = 500;

    /**
     * Matches the runs that no series or site has started. Given the bare condition, H2 would prefer the index of the
     * parents to any other, and read all these runs.
     */
    public static final String WITHOUT_PARENT = "(parent_id is null) is true";

    /** The ended runs that held the lock of a cluster, the latest first. */
    private static final String ENDED = """
            select r.id, coalesce(r.place, ''), r.runbook, r.outcome, r.may_decide, n.root_id
            from run r left join plan n on n.root_id = r.id
            where %s and r.ended_at is not null and r.kind = 'MAINTENANCE' and not r.is_turn
                and (:anyCluster or coalesce(r.place, '') = :cluster or position(:withNode in r.place) = 1)
            order by r.ended_at desc, r.started_at desc, r.id""";

    private static final String MAY_DECIDE = "r.may_decide = true";

    private static final String SELECT = """
            select id, definition_id, runbook, place, cluster, node, person, reason, state, outcome, ending,
                started_at, ended_at from run\s""";

    private static final RowMapper<RunRow> MAPPER = RecordMapper.of(RunRow.class);

    private final JdbcClient jdbc;
    private final HistoricRuns history;

    public RunRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.history = new HistoricRuns(jdbc);
    }

    private record Ended(String id, StateCandidates.Kind kind, boolean mayDecide, boolean hasPlan) {}

    /**
     * Returns the rows by id. A run that does not exist has no entry. First writes the rows that this transaction has
     * passed to {@link #markChanged}.
     */
    public Map<String, RunRow> findByIds(Collection<String> ids) {
        pendingWrite().ifPresent(pending -> write(pending.ids));
        return ids.isEmpty()
                ? Map.of()
                : jdbc.sql(SELECT + "where id in (:ids)").param("ids", ids).query(MAPPER).list().stream()
                        .collect(Collectors.toMap(RunRow::id, row -> row));
    }

    /** Returns, for one cluster or for each, the few runs that can determine its state. */
    public Map<String, StateCandidates> stateCandidates(Optional<String> cluster) {
        return candidatesAmong(ended(MAY_DECIDE, cluster));
    }

    /** Returns the maintenance runs that began on these clusters or sites since then, or on a site of theirs. */
    public List<RunRow> findStartedSince(Instant since, List<String> clusters) {
        String sql = """
                select id from run r where started_at > :since and kind = 'MAINTENANCE' and %s
                and (cluster in (:clusters)
                     or id in (select site_run from lease where cluster in (:clusters))
                     or exists (select 1 from child_run c where c.parent_id = r.id and c.cluster in (:clusters)))""".formatted(WITHOUT_PARENT);
        List<String> ids = jdbc.sql(sql)
                .param("since", SqlTimes.toParameter(since))
                .param("clusters", clusters)
                .query((row, index) -> row.getString(1))
                .list();
        return List.copyOf(findByIds(ids).values());
    }

    /** Returns the ids that begin with these eight characters, which pages print. */
    public List<String> idsShortenedTo(String shortId) {
        return shortId.matches("[0-9a-f]{8}")
                ? jdbc.sql("select id from run where id like ? order by id")
                        .param(shortId + "-%")
                        .query((row, index) -> row.getString(1))
                        .list()
                : List.of();
    }

    /** Brings the row up to date just before the commit. Only then has the engine written its history. */
    public void markChanged(String runId) {
        pendingWrite().orElseGet(this::registerWrite).ids.add(runId);
    }

    private Optional<PendingWrite> pendingWrite() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                ? TransactionSynchronizationManager.getSynchronizations().stream()
                        .filter(PendingWrite.class::isInstance)
                        .map(PendingWrite.class::cast)
                        .findFirst()
                : Optional.empty();
    }

    private PendingWrite registerWrite() {
        PendingWrite pending = new PendingWrite();
        TransactionSynchronizationManager.registerSynchronization(pending);
        return pending;
    }

    private final class PendingWrite implements TransactionSynchronization {

        private final Set<String> ids = new TreeSet<>();

        @Override
        public void beforeCommit(boolean readOnly) {
            write(ids);
        }
    }

    /** Fills the table anew from the engine's history. */
    public void rebuild() {
        jdbc.sql("delete from run").update();
        List<String> ids = history.allIds();
        for (int from = 0; from < ids.size(); from += BATCH_SIZE) {
            history.columnsOf(ids.subList(from, Math.min(from + BATCH_SIZE, ids.size())))
                    .forEach(this::insert);
        }
        markCandidates(ended("true", Optional.empty()));
    }

    private void write(Set<String> ids) {
        Set<String> gone = new TreeSet<>(ids);
        for (Map<String, @Nullable Object> columns : history.columnsOf(ids)) {
            gone.remove(columns.get("id"));
            String assignments = columns.keySet().stream()
                    .filter(name -> !name.equals("id"))
                    .map(name -> name + " = :" + name)
                    .collect(Collectors.joining(", "));
            if (jdbc.sql("update run set " + assignments + " where id = :id")
                            .params(columns)
                            .update()
                    == 0) {
                insert(columns);
            }
            addCandidate(columns);
        }
        gone.forEach(this::remove);
    }

    private void insert(Map<String, @Nullable Object> columns) {
        jdbc.sql("insert into run (%s) values (:%s)"
                        .formatted(String.join(", ", columns.keySet()), String.join(", :", columns.keySet())))
                .params(columns)
                .update();
    }

    /**
     * Adds an ended run to those that can determine its cluster's state. A newer run can only displace candidates, so
     * runs that are no longer candidates need not be read.
     */
    private void addCandidate(Map<String, @Nullable Object> run) {
        String sql = "update run set may_decide = true where id = ? and kind = 'MAINTENANCE' and not is_turn";
        if (run.get("ended_at") != null && jdbc.sql(sql).param(run.get("id")).update() > 0) {
            markCandidates(ended(MAY_DECIDE, Optional.of(RunRow.clusterOf(Objects.toString(run.get("place"), "")))));
        }
    }

    private void remove(String id) {
        Optional<String> place = jdbc.sql("select coalesce(place, '') from run where id = ? and may_decide")
                .param(id)
                .query(String.class)
                .optional();
        jdbc.sql("delete from run where id = ?").param(id).update();
        place.ifPresent(was -> markCandidates(ended("true", Optional.of(RunRow.clusterOf(was)))));
    }

    private void markCandidates(List<Ended> ended) {
        Set<String> candidates = candidatesAmong(ended).values().stream()
                .flatMap(StateCandidates::ids)
                .collect(Collectors.toSet());
        for (Ended run : ended) {
            if (run.mayDecide() != candidates.contains(run.id())) {
                jdbc.sql("update run set may_decide = ? where id = ?")
                        .params(!run.mayDecide(), run.id())
                        .update();
            }
        }
    }

    private static Map<String, StateCandidates> candidatesAmong(List<Ended> ended) {
        Map<String, StateCandidates> byCluster = new HashMap<>();
        ended.forEach(run -> byCluster
                .computeIfAbsent(RunRow.clusterOf(run.kind().place()), any -> new StateCandidates())
                .addOlder(run.id(), run.kind(), run.hasPlan()));
        return byCluster;
    }

    private List<Ended> ended(String condition, Optional<String> cluster) {
        return jdbc.sql(ENDED.formatted(condition))
                .param("anyCluster", cluster.isEmpty())
                .param("cluster", cluster.orElse(""))
                .param("withNode", cluster.orElse("") + "/")
                .query((row, index) -> new Ended(
                        row.getString(1),
                        new StateCandidates.Kind(row.getString(2), row.getString(3), row.getString(4)),
                        row.getBoolean(5),
                        row.getString(6) != null))
                .list();
    }
}
