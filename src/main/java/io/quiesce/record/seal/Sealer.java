package io.quiesce.record.seal;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.seal.SealRows.Link;
import io.quiesce.record.seal.chain.Seal;
import io.quiesce.record.seal.chain.Stamp;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Adds seals to the chain. Each is prepared first and then stored in one short transaction, so a kill leaves all of it
 * or nothing. If two engines prepare the same number, the slower one drops its work. Thread-safe.
 */
@Component
final class Sealer {

    static final int MAX_RECORDS = 50;

    /** No further record joins a seal once their compressed size has reached this. */
    private static final long MAX_RECORD_BYTES = 32L * 1024 * 1024;

    private static final int MAX_REMOVED = 500;
    private static final int SEALS_PER_PASS = 20;
    private static final int MAX_TRIES = 5;

    /** The longest time without a seal, and longer than any transaction that records an event. */
    private static final Duration DAY = Duration.ofDays(1);

    private static final Duration RETRY_RECORD_AFTER = Duration.ofHours(1);

    private static final Logger log = LoggerFactory.getLogger(Sealer.class);

    private final SealRows rows;
    private final SealFolder folder;
    private final RecordsToSeal records;
    private final AuditLog audit;
    private final TransactionTemplate transaction;
    private final Clock clock;

    /** The runs whose record could not be read, and when. They must not hold up the others. */
    private final Map<String, Instant> unreadable = new ConcurrentHashMap<>();

    Sealer(
            SealRows rows,
            SealFolder folder,
            RecordsToSeal records,
            AuditLog audit,
            PlatformTransactionManager transactions,
            Clock clock) {
        this.rows = rows;
        this.folder = folder;
        this.records = records;
        this.audit = audit;
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    /** Seals a limited batch of new events and records, and returns whether more may be waiting. */
    boolean sealPending() throws IOException {
        createKey();
        Link head = rows.head();
        List<SpooledRecord> spooled = new ArrayList<>();
        try {
            boolean moreRecords = spool(spooled);
            // events commit out of order, so the search starts well below the newest sealed one
            long after = head.settled();
            for (int made = 0; made < SEALS_PER_PASS; made++) {
                List<AuditEntry> events = rows.findUnsealedAfter(after);
                List<SpooledRecord> now = made == 0 ? spooled : List.of();
                if (events.isEmpty() && now.isEmpty() && head.stamp().time().isAfter(dayAgo())) {
                    return moreRecords;
                }
                boolean full = events.size() == Seal.MAX_EVENTS;
                long settled = full ? head.settled() : Math.max(head.settled(), rows.lastEventBefore(dayAgo()));
                Optional<Link> added = append(head, events, now, List.of(), settled);
                if (added.isEmpty() || !full) {
                    return added.isEmpty() || moreRecords;
                }
                head = added.get();
                after = events.getLast().no();
            }
            return true;
        } finally {
            for (SpooledRecord record : spooled) {
                record.file().close();
            }
        }
    }

    /** Seals the removal of these runs, and deletes their stored records with it. */
    void sealRemoval(List<String> runs) throws IOException {
        int lost = 0;
        while (true) {
            Link head = rows.head();
            List<String> left = runs.stream()
                    .distinct()
                    .filter(run -> Seal.isValidName(run) && !rows.isRemoved(run))
                    .limit(MAX_REMOVED)
                    .toList();
            if (left.isEmpty()) {
                return;
            }
            createKey();
            if (append(head, List.of(), List.of(), left, head.settled()).isEmpty() && ++lost == MAX_TRIES) {
                throw new IOException("other seals came first %d times".formatted(lost));
            }
        }
    }

    List<String> unreadableRuns() {
        return unreadable.keySet().stream().sorted().toList();
    }

    private void createKey() throws IOException {
        folder.createKey().ifPresent(key -> {
            log.info("Seals are signed with the new key {} in {}", key.fingerprint(), folder.path());
            audit.record(AuditEvent.of(AuditKind.SEAL_KEY_ADDED, Starter.QUIESCE, "Created a signing key")
                    .with("engine", folder.engine())
                    .with("fingerprint", key.fingerprint()));
        });
    }

    /** Writes pending run records to temporary files. Returns whether a limit was reached. */
    private boolean spool(List<SpooledRecord> spooled) throws IOException {
        Instant now = Instant.now(clock);
        unreadable.values().removeIf(since -> since.plus(RETRY_RECORD_AFTER).isBefore(now));
        List<String> runs = records.pending(MAX_RECORDS + unreadable.size()).stream()
                .filter(run -> !unreadable.containsKey(run))
                .limit(MAX_RECORDS)
                .toList();
        long bytes = 0;
        for (String run : runs) {
            Optional<SpooledRecord> record = spool(run, now);
            if (record.isPresent()) {
                spooled.add(record.get());
                bytes += record.get().file().size();
            }
            if (bytes >= MAX_RECORD_BYTES) {
                return true;
            }
        }
        return runs.size() == MAX_RECORDS;
    }

    private Optional<SpooledRecord> spool(String run, Instant now) throws IOException {
        try {
            if (!Seal.isValidName(run)) {
                throw new IOException("its id has special characters");
            }
            return Optional.of(SpooledRecord.of(run, records));
        } catch (IOException | RuntimeException e) {
            if (DatabaseTrouble.explain(e).isPresent() || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            log.warn("The record of run {} cannot be sealed, and is tried again in an hour: {}", run, e.toString());
            unreadable.put(run, now);
            return Optional.empty();
        }
    }

    /** Returns empty if another seal has followed {@code head} meanwhile. */
    private synchronized Optional<Link> append(
            Link head, List<AuditEntry> events, List<SpooledRecord> spooled, List<String> removed, long settled)
            throws IOException {
        Seal seal = new Seal(
                head.number() + 1,
                Instant.now(clock).truncatedTo(ChronoUnit.MILLIS),
                folder.engine(),
                head.stamp().hash(),
                DigestUtils.sha256Hex(StoredFiles.linesOf(events)),
                events.stream()
                        .map(event -> new Seal.Entry(
                                DigestUtils.sha256Hex(StoredFiles.lineOf(event)), String.valueOf(event.no())))
                        .toList(),
                spooled.stream()
                        .map(record -> new Seal.Entry(record.hash(), record.runId()))
                        .toList(),
                removed);
        Link link = new Link(
                new Stamp(seal.number(), seal.time(), DigestUtils.sha256Hex(seal.text())),
                head.totalEvents() + events.size(),
                events.stream().mapToLong(AuditEntry::no).reduce(head.lastEvent(), Math::max),
                settled);
        String signature = folder.sign(seal.text());
        try {
            transaction.executeWithoutResult(status -> rows.insert(link, seal, signature, spooled));
        } catch (DuplicateKeyException | ConcurrencyFailureException clash) {
            if (rows.head().number() == head.number()) {
                throw clash;
            }
            return Optional.empty();
        }
        // if the database has lost our last seal, keep it in the file: it is the evidence of a rewritten chain
        if (folder.head()
                .map(own -> own.number() < link.number() && rows.contains(own))
                .orElse(true)) {
            folder.saveHead(link.stamp());
        }
        return Optional.of(link);
    }

    private Instant dayAgo() {
        return Instant.now(clock).minus(DAY);
    }
}
