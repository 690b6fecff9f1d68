package io.quiesce.automation.powerfailure;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;
import org.springframework.stereotype.Component;

/**
 * Stores the approvals in advance, which let Quiesce shut clusters down unattended in a power failure. Each update is
 * one statement that checks the expected state.
 */
@Component
public final class Approvals {

    /** How far {@link #lapsed} looks back: longer than an engine is expected to be down. */
    private static final Duration LATELY = Duration.ofDays(7);

    private final JdbcClient jdbc;
    private final Clock clock;

    Approvals(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** Stores a request, and returns its number. */
    long ask(
            List<String> clusters,
            boolean backend,
            IfNotReady ifNotReady,
            String reason,
            Instant until,
            String person) {
        KeyHolder no = new GeneratedKeyHolder();
        jdbc.sql(
                        """
                        insert into approval_in_advance (clusters, backend, if_not_ready, reason, until, asked_by, asked_at)
                        values (?, ?, ?, ?, ?, ?, ?)""")
                .params(
                        String.join(",", clusters),
                        backend,
                        ifNotReady.word(),
                        reason,
                        time(until),
                        person,
                        time(Instant.now(clock)))
                .update(no, "no");
        return Objects.requireNonNull(no.getKey()).longValue();
    }

    /** Returns false if the request is already approved or withdrawn, or if this person made it. */
    boolean approve(long no, String person) {
        String sql =
                """
                update approval_in_advance set approved_by = ?, approved_at = ?
                where no = ? and approved_by is null and withdrawn_by is null and asked_by <> ?""";
        return jdbc.sql(sql)
                        .params(person, time(Instant.now(clock)), no, person)
                        .update()
                == 1;
    }

    /** Returns false if the approval was already withdrawn. */
    boolean withdraw(long no, String person) {
        String sql =
                """
                update approval_in_advance set withdrawn_by = ?, withdrawn_at = ?
                where no = ? and withdrawn_by is null""";
        return jdbc.sql(sql).params(person, time(Instant.now(clock)), no).update() == 1;
    }

    public Optional<Approval> find(long no) {
        String sql = "select * from approval_in_advance where no = ?";
        return jdbc.sql(sql).param(no).query(Approvals::read).optional();
    }

    /** Returns the newest approvals that have expired or were withdrawn. */
    public List<Approval> past() {
        return select(
                """
                        select * from approval_in_advance
                        where withdrawn_by is not null or until <= ?
                        order by no desc fetch first 100 rows only""",
                Instant.now(clock));
    }

    /** Returns the approvals that are valid now or wait for a second person. */
    public List<Approval> open() {
        String sql = "select * from approval_in_advance where withdrawn_by is null and until > ? order by no";
        return select(sql, Instant.now(clock));
    }

    /** Returns the approvals that would cover a power failure of the cluster now. */
    List<Approval> of(String cluster) {
        return of(cluster, Instant.now(clock));
    }

    /** Returns the approvals that covered the cluster when the power failed, newest request first. */
    List<Approval> of(String cluster, Instant failure) {
        String sql = "select * from approval_in_advance where withdrawn_by is null and until > ? order by no desc";
        return select(sql, failure).stream()
                .filter(approval -> approval.covers(cluster, failure))
                .toList();
    }

    private List<Approval> select(String sql, Instant moment) {
        return jdbc.sql(sql).param(time(moment)).query(Approvals::read).list();
    }

    /** Returns the numbers of the requests that recently expired without being approved. */
    List<Long> lapsed() {
        Instant now = Instant.now(clock);
        return jdbc.sql(
                        """
                        select no from approval_in_advance
                        where approved_by is null and withdrawn_by is null and until <= ? and until > ?""")
                .params(time(now), time(now.minus(LATELY)))
                .query(Long.class)
                .list();
    }

    /** Whether the approval is not withdrawn. Locks its row against withdrawal until the caller's transaction ends. */
    boolean stillCounts(long no) {
        String sql = "select no from approval_in_advance where no = ? and withdrawn_by is null for update";
        return jdbc.sql(sql).param(no).query(Long.class).optional().isPresent();
    }

    private static Approval read(ResultSet row, int index) throws SQLException {
        return new Approval(
                row.getLong("no"),
                List.of(row.getString("clusters").split(",")),
                row.getBoolean("backend"),
                IfNotReady.of(row.getString("if_not_ready")).orElse(IfNotReady.ASK),
                row.getString("reason"),
                row.getObject("until", OffsetDateTime.class).toInstant(),
                row.getString("asked_by"),
                row.getObject("asked_at", OffsetDateTime.class).toInstant(),
                row.getString("approved_by"),
                PowerFailureRows.instantOrNull(row, "approved_at"),
                row.getString("withdrawn_by"),
                PowerFailureRows.instantOrNull(row, "withdrawn_at"));
    }

    private static OffsetDateTime time(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC);
    }
}
