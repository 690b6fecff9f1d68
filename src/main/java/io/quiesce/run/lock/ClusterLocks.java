package io.quiesce.run.lock;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.Engine;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the cluster locks, in the table {@code lease}. One run at a time holds a cluster, and a series lends its lock
 * to one child at a time. Thread-safe; works in the caller's transaction.
 */
@Component
public final class ClusterLocks {

    /** The columns that the tables {@code lease}, {@code read_only_run} and {@code waiting_run} share, besides the run. */
    static final String COLUMNS = "cluster, runbook, person, reason, settings, taken_at";

    static final Map<String, Function<String, ?>> PARSERS =
            Map.of("settings", json -> Json.readMap("the settings of a cluster lock", json));

    /** A cluster that is locked with its site has a random {@code root_id}, and names the run in {@code site_run}. */
    private static final String SELECT = "select coalesce(site_run, root_id) as run_id, " + COLUMNS + " from lease l ";

    private static final RowMapper<ClusterLock> MAPPER = RecordMapper.of(ClusterLock.class, PARSERS);

    private final SqlClient database;
    private final Transcript transcript;
    private final Engine engine;

    ClusterLocks(JdbcClient jdbc, Transcript transcript, Engine engine) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
        this.engine = engine;
    }

    /**
     * Locks a cluster for a run. A lock whose run no longer exists is taken over, with a note.
     *
     * @throws ClusterLockedException if another run holds the cluster
     */
    public void take(ClusterLock lock) {
        clear(lock.cluster(), lock.runId());
        insert(lock.cluster(), lock, null, null);
    }

    /**
     * Takes the clusters of a site for the run that holds it. They are released with the site.
     *
     * @throws ClusterLockedException if another run holds one; the caller must then roll its transaction back
     */
    public void takeFor(ClusterLock site, Collection<String> clusters) {
        // two runs that insert in the same order cannot deadlock
        for (String cluster : new TreeSet<>(clusters)) {
            clear(cluster, site.runId());
            String rowId = UUID.randomUUID().toString();
            ClusterLock row = new ClusterLock(
                    cluster, rowId, site.runbook(), site.person(), site.reason(), site.settings(), site.takenAt());
            insert(cluster, row, null, site.runId());
        }
    }

    /**
     * Lends a cluster that a run holds to one of its children.
     *
     * @throws ClusterLockedException if the parent does not hold it, is cleaning up, or has lent it to another child
     */
    public void borrow(ClusterLock lock, String parentId) {
        String cluster = lock.cluster();
        // the update waits for a clean-up that has begun, and makes a later one wait
        String sql = "update lease set lends = true where root_id = ? and lends and state = 'held'";
        int lends = database.update(sql, parentId);
        if (lends == 0
                || findByKey(cluster)
                        .filter(held -> held.runId().equals(parentId))
                        .isEmpty()) {
            throw ClusterLockedException.notLent(cluster, parentId);
        }
        clearRow(loanKey(cluster), lock.runId());
        insert(loanKey(cluster), lock, parentId, null);
    }

    /** Whether {@link #take} would succeed now. */
    public boolean isFree(String cluster) {
        return findByCluster(cluster).flatMap(this::refusalBy).isEmpty();
    }

    /** Sets what a run leaves out, as if it had been started so. Call it before the run makes its plan. */
    public void leaveOut(ClusterLock lock, Collection<String> names) {
        Map<String, String> settings = new HashMap<>(lock.settings());
        settings.put(ClusterLock.LEAVE_OUT, String.join(", ", names));
        transcript.write(() -> Stream.of("lease", "read_only_run", "waiting_run")
                .forEach(table -> database.update(
                        "update %s set settings = ? where root_id = ?".formatted(table),
                        Json.write(settings),
                        lock.runId())));
    }

    public void saveLatestStart(String runId, Instant time) {
        database.update("update lease set latest_start = ? where root_id = ?", time, runId);
    }

    /** Returns empty unless the run was scheduled, and has passed the checks at its time. */
    public Optional<Instant> findLatestStart(String runId) {
        return database.sql("select latest_start from lease where root_id = ? and latest_start is not null", runId)
                .optional(Instant.class);
    }

    public void markApprovedByPerson(String runId) {
        database.update("update lease set approved_by_person = true where root_id = ?", runId);
    }

    /** Whether a person has approved the plan of this run or of its series, as opposed to approving in advance. */
    public boolean isApprovedByPerson(String runId) {
        String sql =
                "select count(*) from lease where approved_by_person and root_id in (?, (select lender from lease where root_id = ?))";
        return database.sql(sql, runId, runId).single(Long.class) > 0;
    }

    /** Lets no further child borrow from the run. */
    public void stopLending(String runId) {
        transcript.write(() -> database.update("update lease set lends = false where root_id = ?", runId));
    }

    /** Returns the key of a borrowed lock. It cannot clash with a cluster's name, which never has a space. */
    private static String loanKey(String cluster) {
        return cluster + " lent";
    }

    private void clear(String cluster, String forRun) {
        clearRow(cluster, forRun);
        clearRow(loanKey(cluster), forRun);
    }

    private void clearRow(String key, String forRun) {
        findByKey(key).ifPresent(held -> {
            refusalBy(held).ifPresent(refusal -> {
                throw refusal;
            });
            release(held.runId());
            transcript.note(
                    forRun,
                    "The lock on %s was taken over from the run %s of %s, which no longer exists."
                            .formatted(held.cluster(), held.runId(), held.person()));
        });
    }

    private Optional<ClusterLock> findByKey(String key) {
        return database.sql(SELECT + "where lock_key = ?", key).optional(MAPPER);
    }

    /** Returns why a lock keeps other runs out; empty if its run is gone and has left nothing behind. */
    Optional<ClusterLockedException> refusalBy(ClusterLock held) {
        if (isEffectUnknown(held.runId())) {
            return Optional.of(ClusterLockedException.effectUnknown(held, runbookName(held.runbook())));
        }
        return runExists(held.runId()) || hasState(held.runId(), "cleaning")
                ? Optional.of(new ClusterLockedException(held, runbookName(held.runbook())))
                : Optional.empty();
    }

    private void insert(String key, ClusterLock lock, @Nullable String lender, @Nullable String siteRun) {
        try {
            database.update(
                    """
                    insert into lease (lock_key, cluster, root_id, runbook, person, reason, settings, taken_at,
                        lender, site_run, state)
                    values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 'held')""",
                    key,
                    lock.cluster(),
                    lock.runId(),
                    lock.runbook(),
                    lock.person(),
                    lock.reason(),
                    Json.write(lock.settings()),
                    lock.takenAt(),
                    lender,
                    siteRun);
        } catch (DuplicateKeyException raced) {
            throw new ClusterLockedException(lock.cluster());
        }
    }

    /** Returns the cluster's lock. In a series that is the parent's, unless a child's lock has outlived it. */
    public Optional<ClusterLock> findByCluster(String cluster) {
        return findByKey(cluster).or(() -> findByKey(loanKey(cluster)));
    }

    /** Returns one lock for each run that blocks any of these clusters or sites. For a site's run, it is the site's. */
    public List<ClusterLock> findHolders(Collection<String> names) {
        return names.stream()
                .filter(name -> !isFree(name))
                .flatMap(name -> findByCluster(name).stream())
                .flatMap(held -> findHeldByRun(held.runId()).stream())
                .distinct()
                .toList();
    }

    /** Returns the holder of each locked cluster, as {@link #findByCluster} does, by cluster. */
    public List<ClusterLock> findAll() {
        String sql = SELECT + "where lender is null or not exists (select 1 from lease h where h.lock_key = l.cluster)"
                + " order by cluster";
        return database.sql(sql).list(MAPPER);
    }

    /** Returns the lock of each run that holds or has borrowed one. */
    public List<ClusterLock> findForAllRuns() {
        return database.sql(SELECT + "where site_run is null").list(MAPPER);
    }

    /**
     * The cluster and the start values of a run that holds the lock, of a {@link ReadOnlyRun}, or of a {@link WaitingRun}.
     *
     * @throws IllegalStateException if the run is none of these
     */
    public ClusterLock requireByRun(String runId) {
        return findByRun(runId)
                .orElseThrow(() -> new IllegalStateException(
                        "the run %s holds no cluster lock, so it may not change any cluster".formatted(runId)));
    }

    /** Like {@link #requireByRun}, but returns empty where that throws. */
    public Optional<ClusterLock> findByRun(String runId) {
        return findHeldByRun(runId)
                .or(() -> withoutLock("read_only_run", runId))
                .or(() -> withoutLock("waiting_run", runId));
    }

    private Optional<ClusterLock> withoutLock(String table, String runId) {
        return database.sql("select root_id as run_id, %s from %s where root_id = ?".formatted(COLUMNS, table), runId)
                .optional(MAPPER);
    }

    /** Returns empty unless the run holds the cluster lock. */
    public Optional<ClusterLock> findHeldByRun(String runId) {
        return database.sql(SELECT + "where root_id = ?", runId).optional(MAPPER);
    }

    /** Gives the cluster back; nothing happens if the run holds none. */
    public void release(String runId) {
        transcript.write(() -> database.update("delete from lease where root_id = ?", runId));
    }

    /** Keeps the lock of a deleted run during its clean-up. */
    public void keepForCleaning(String runId) {
        database.update("update lease set state = 'cleaning' where root_id = ?", runId);
    }

    /**
     * Keeps the lock after the run has ended, because its last commands may still take effect. Only an administrator
     * can release it, through {@link #releaseAfterCheck}.
     */
    public void keepAsEffectUnknown(String runId) {
        transcript.write(() -> database.update("update lease set state = 'unknown' where root_id = ?", runId));
    }

    /** Whether the run's lock is kept because its commands may still take effect. */
    public boolean isEffectUnknown(String runId) {
        return hasState(runId, "unknown");
    }

    /** Returns all runs for which {@link #isEffectUnknown} holds. */
    public Set<String> runsWithEffectUnknown() {
        return database.sql("select root_id from lease where state = 'unknown'").set(String.class);
    }

    /**
     * Releases a lock that was kept because the effect of a command was unknown.
     *
     * @param person who checked the cluster
     * @param reason what was seen there
     * @return whether there was such a lock
     */
    public boolean releaseAfterCheck(String runId, String person, String reason) {
        if (!isEffectUnknown(runId)) {
            return false;
        }
        release(runId);
        transcript.note(runId, person, "%s checked the cluster and released the lock: %s".formatted(person, reason));
        return true;
    }

    private boolean hasState(String runId, String state) {
        String sql = "select count(*) from lease where root_id = ? and state = ?";
        return database.sql(sql, runId, state).single(Long.class) > 0;
    }

    /** Whether the engine still has the run. A lock can outlive its run. */
    public boolean runExists(String runId) {
        String sql = "select count(*) from %s r where run = ?".formatted(EngineViews.ACTIVE_RUNS);
        return database.sql(sql, runId).single(Long.class) > 0;
    }

    private String runbookName(String runbook) {
        ProcessDefinition definition = engine.repository()
                .createProcessDefinitionQuery()
                .processDefinitionKey(runbook)
                .withoutTenantId()
                .latestVersion()
                .singleResult();
        return definition == null || definition.getName() == null ? runbook : definition.getName();
    }
}
