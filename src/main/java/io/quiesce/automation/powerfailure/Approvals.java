package io.quiesce.automation.powerfailure;

import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import io.quiesce.inventory.Cluster;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the approvals in advance, which let Quiesce shut clusters down unattended in a power failure. Each update is
 * one statement that checks the expected state.
 */
@Component
public final class Approvals {

    /** How far {@link #findLapsed} looks back: longer than an engine is expected to be down. */
    private static final Duration LATELY = Duration.ofDays(7);

    private static final String SELECT = """
            select no, clusters, backend, if_not_ready, reason, until, asked_by, asked_at, approved_by, approved_at,
                withdrawn_by, withdrawn_at from approval_in_advance\s""";

    private static final RowMapper<Approval> MAPPER = RecordMapper.of(
            Approval.class,
            Map.of(
                    "clusters",
                    names -> List.of(names.split(",")),
                    "if_not_ready",
                    word -> IfNotReady.of(word).orElse(IfNotReady.ASK)));

    private final SqlClient database;
    private final Clock clock;

    Approvals(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    /** Stores a request, and returns its number. */
    long saveRequest(
            List<String> clusters,
            boolean backend,
            IfNotReady ifNotReady,
            String reason,
            Instant until,
            String person) {
        String sql = """
                insert into approval_in_advance (clusters, backend, if_not_ready, reason, until, asked_by, asked_at)
                values (?, ?, ?, ?, ?, ?, ?)""";
        return database.insertNumbered(
                sql, String.join(",", clusters), backend, ifNotReady.word(), reason, until, person, Instant.now(clock));
    }

    /** Returns false if the request is already approved or withdrawn, or if this person made it. */
    boolean approve(long no, String person) {
        String sql = """
                update approval_in_advance set approved_by = ?, approved_at = ?
                where no = ? and approved_by is null and withdrawn_by is null and asked_by <> ?""";
        return database.update(sql, person, Instant.now(clock), no, person) == 1;
    }

    /** Stores the warnings that the inventory adds to those that a cluster's stack tolerates. */
    void saveTolerated(long no, Cluster cluster) {
        String sql = "insert into tolerated_in_advance (approval, cluster, name) values (?, ?, ?)";
        cluster.tolerance().added().forEach(name -> database.update(sql, no, cluster.name(), name));
    }

    /** Stores that the cluster has no shutdown now, so that the approval does not cover one that it gains later. */
    void saveLeftOn(long no, Cluster cluster) {
        String sql = "insert into left_on_in_advance (approval, cluster, stack) values (?, ?, ?)";
        database.update(sql, no, cluster.name(), cluster.stack().id());
    }

    /** Whether the cluster, or its stack, had no shutdown when the approval was requested. */
    boolean leavesOn(long no, Cluster cluster) {
        String sql = "select count(*) from left_on_in_advance where approval = ? and (cluster = ? or stack = ?)";
        return database.sql(sql, no, cluster.name(), cluster.stack().id()).single(Long.class) > 0;
    }

    Set<String> findTolerated(long no, String cluster) {
        String sql = "select name from tolerated_in_advance where approval = ? and cluster = ?";
        return Set.copyOf(database.sql(sql, no, cluster).list(String.class));
    }

    /** Returns false if the approval was already withdrawn. */
    boolean withdraw(long no, String person) {
        String sql = """
                update approval_in_advance set withdrawn_by = ?, withdrawn_at = ?
                where no = ? and withdrawn_by is null""";
        return database.update(sql, person, Instant.now(clock), no) == 1;
    }

    public Optional<Approval> find(long no) {
        String sql = SELECT + "where no = ?";
        return database.sql(sql, no).optional(MAPPER);
    }

    /** Returns the newest approvals that have expired or were withdrawn. */
    public List<Approval> findPast() {
        return select(
                SELECT + "where withdrawn_by is not null or until <= ? order by no desc fetch first 100 rows only",
                Instant.now(clock));
    }

    /** Returns the approvals that are valid now or wait for a second person. */
    public List<Approval> findOpen() {
        String sql = SELECT + "where withdrawn_by is null and until > ? order by no";
        return select(sql, Instant.now(clock));
    }

    /** Returns the approvals that would cover a power failure of the cluster now. */
    List<Approval> findCovering(String cluster) {
        return findCovering(cluster, Instant.now(clock));
    }

    /** Returns the approvals that covered the cluster when the power failed, newest request first. */
    List<Approval> findCovering(String cluster, Instant failure) {
        String sql = SELECT + "where withdrawn_by is null and until > ? order by no desc";
        return select(sql, failure).stream()
                .filter(approval -> approval.covers(cluster, failure))
                .toList();
    }

    private List<Approval> select(String sql, Instant moment) {
        return database.sql(sql, moment).list(MAPPER);
    }

    /** Returns the numbers of the requests that recently expired without being approved. */
    List<Long> findLapsed() {
        Instant now = Instant.now(clock);
        String sql = """
                select no from approval_in_advance
                where approved_by is null and withdrawn_by is null and until <= ? and until > ?""";
        return database.sql(sql, now, now.minus(LATELY)).list(Long.class);
    }

    /** Whether the approval is not withdrawn. Locks its row against withdrawal until the caller's transaction ends. */
    boolean lockUnlessWithdrawn(long no) {
        String sql = "select no from approval_in_advance where no = ? and withdrawn_by is null for update";
        return database.sql(sql, no).optional(Long.class).isPresent();
    }
}
