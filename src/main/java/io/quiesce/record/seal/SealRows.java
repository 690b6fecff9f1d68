package io.quiesce.record.seal;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.seal.chain.Seal;
import io.quiesce.record.seal.chain.Stamp;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and writes the tables of the seal chain. It locks only rows that nothing but sealing writes. */
@Component
final class SealRows {

    private static final int PART_BYTES = 512 * 1024;
    private static final int PAGE = 1_000;

    private static final String SELECT = "select no, made_at, body, total_events, last_event, settled from seal ";

    private final SqlClient database;

    SealRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /** A seal, with the counters that the table's definition explains. */
    record Link(Stamp stamp, long totalEvents, long lastEvent, long settled) {

        static final Link BEFORE_FIRST = new Link(new Stamp(0, Instant.EPOCH, Seal.NO_PREVIOUS), 0, 0, 0);

        long number() {
            return stamp.number();
        }
    }

    Link head() {
        return database.sql(SELECT + "where no = (select max(no) from seal)")
                .optional(SealRows::link)
                .orElse(Link.BEFORE_FIRST);
    }

    boolean contains(Stamp stamp) {
        return database.sql(SELECT + "where no = ?", stamp.number())
                .optional(SealRows::link)
                .filter(link -> link.stamp().hash().equals(stamp.hash()))
                .isPresent();
    }

    private static Link link(ResultSet row, int index) throws SQLException {
        Instant made = SqlTimes.read(row, "made_at");
        return new Link(
                new Stamp(row.getLong("no"), made, DigestUtils.sha256Hex(row.getString("body"))),
                row.getLong("total_events"),
                row.getLong("last_event"),
                row.getLong("settled"));
    }

    /** Returns the highest number of an event that was sealed before this time, or 0. */
    long lastEventBefore(Instant time) {
        return database.sql("select last_event from seal where no = (select max(no) from seal where made_at < ?)", time)
                .optional(Long.class)
                .orElse(0L);
    }

    List<AuditEntry> findUnsealedAfter(long number) {
        String sql = """
                select %s from audit_event e
                where e.no > ? and not exists (select 1 from sealed_event s where s.event_no = e.no)
                order by e.no fetch first %d rows only""";
        return database.sql(sql.formatted(AuditEntry.COLUMNS, Seal.MAX_EVENTS), number)
                .list(AuditEntry::read);
    }

    /** Returns events that no seal will ever cover: too old for the next one, or assigned to one that does not exist. */
    List<Long> strayEvents(long settled, int limit) {
        String sql = """
                select e.no from audit_event e
                where e.no <= ? and not exists (select 1 from sealed_event s where s.event_no = e.no)
                union all
                select s.event_no from sealed_event s where not exists (select 1 from seal where seal.no = s.seal_no)
                order by 1 fetch first %d rows only""";
        return database.sql(sql.formatted(limit), settled).list(Long.class);
    }

    int countAfter(long number, int limit) {
        String sql = "select count(*) from (select no from audit_event where no > ? fetch first %d rows only) e"
                .formatted(limit);
        return database.sql(sql, number).single(Integer.class);
    }

    Set<Long> unsealedAmong(Collection<Long> events) {
        Set<Long> unsealed = new HashSet<>(events);
        if (!events.isEmpty()) {
            database.sql("select event_no from sealed_event where event_no in (:events)")
                    .param("events", events)
                    .list(Long.class)
                    .forEach(unsealed::remove);
        }
        return unsealed;
    }

    boolean isRemoved(String run) {
        return database.sql("select removed from sealed_run where run_id = ?", run)
                .optional(Boolean.class)
                .orElse(false);
    }

    /** Call it in a transaction. The seal's number comes first: a second engine fails on it, so the chain never forks. */
    void insert(Link link, Seal seal, String signature, List<SpooledRecord> records) {
        database.update(
                """
                insert into seal (no, made_at, body, signature, total_events, last_event, settled)
                values (?, ?, ?, ?, ?, ?, ?)""",
                seal.number(),
                seal.time(),
                seal.text(),
                signature,
                link.totalEvents(),
                link.lastEvent(),
                link.settled());
        if (!seal.events().isEmpty()) {
            List<Object[]> pairs = seal.events().stream()
                    .map(event -> new Object[] {Long.valueOf(event.name()), seal.number()})
                    .toList();
            database.sql("insert into sealed_event (event_no, seal_no) values :pairs")
                    .param("pairs", pairs)
                    .update();
        }
        records.forEach(this::insert);
        for (String run : seal.removed()) {
            database.update("delete from sealed_record where run_id = ?", run);
            database.update("delete from sealed_run where run_id = ?", run);
            insertRun(run, true);
        }
    }

    private void insert(SpooledRecord record) {
        insertRun(record.runId(), false);
        try {
            InputStream in = record.compressed();
            byte[] bytes = in.readNBytes(PART_BYTES);
            for (int part = 0; bytes.length > 0; part++) {
                database.update(
                        "insert into sealed_record (run_id, part, bytes) values (?, ?, ?)",
                        record.runId(),
                        part,
                        bytes);
                bytes = in.readNBytes(PART_BYTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the temporary file of the run " + record.runId() + " cannot be read", e);
        }
    }

    private void insertRun(String run, boolean removed) {
        database.update("insert into sealed_run (run_id, removed) values (?, ?)", run, removed);
    }

    /**
     * Returns the events that the database assigns to this seal. Stops at twice a seal's capacity, which is enough to
     * detect tampering.
     */
    List<AuditEntry> findEvents(long seal) {
        String sql = """
                select %s from sealed_event s join audit_event e on e.no = s.event_no
                where s.seal_no = ? order by s.event_no fetch first %d rows only""";
        return database.sql(sql.formatted(AuditEntry.COLUMNS, 2 * Seal.MAX_EVENTS), seal)
                .list(AuditEntry::read);
    }

    /** @param runs the ids of the runs that have a sealed record */
    record Contents(long lastSeal, List<String> runs) {}

    /** One statement, so that each record comes with its seal, also while an engine seals. */
    Contents contents() {
        record Row(long seal, @Nullable String runId) {}
        String sql = """
                select coalesce(max(no), 0) as seal, null as run_id from seal
                union all select 0, run_id from sealed_record where part = 0""";
        List<Row> rows = database.sql(sql).list(Row.class);
        return new Contents(
                rows.stream().mapToLong(Row::seal).reduce(0, Math::max),
                rows.stream().map(Row::runId).filter(Objects::nonNull).toList());
    }

    /** Returns the numbers of the seals in ascending order, and loads them only as they are read. */
    Stream<Long> seals(long after, long upTo) {
        return Stream.iterate(page(after, upTo), page -> !page.isEmpty(), page -> page(page.getLast(), upTo))
                .flatMap(List::stream);
    }

    private List<Long> page(long after, long upTo) {
        String sql =
                "select no from seal where no > ? and no <= ? order by no fetch first %d rows only".formatted(PAGE);
        return database.sql(sql, after, upTo).list(Long.class);
    }

    /** @param column {@code body} or {@code signature} */
    String text(long seal, String column) {
        return database.sql("select " + column + " from seal where no = ?", seal)
                .optional(String.class)
                .orElse("");
    }

    Optional<byte[]> part(String run, int part) {
        return database.sql("select bytes from sealed_record where run_id = ? and part = ?", run, part)
                .optional(byte[].class);
    }

    boolean hasRecord(String run) {
        return database.sql("select count(*) from sealed_record where run_id = ? and part = 0", run)
                        .single(Long.class)
                > 0;
    }

    long removedRuns() {
        return database.sql("select count(*) from sealed_run where removed").single(Long.class);
    }
}
