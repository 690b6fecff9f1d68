package io.quiesce.record.seal;

import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.seal.chain.SealFault;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** The sealing parts of one engine, with made-up records. */
final class SealingEngine implements RecordsToSeal {

    /** A record with this text cannot be read. */
    static final String UNREADABLE = "unreadable";

    final Map<String, String> ended = new LinkedHashMap<>();
    final JdbcClient jdbc;
    final SealRows rows;
    final SealFolder folder;
    final Sealer sealer;
    final StoredChain chain;
    private final AuditLog audit;

    /** Runs once, when the next seal has written all its rows. */
    Runnable beforeCommit = () -> {};

    /** Runs once, when the next seal has read the head of the chain and is reading a record. */
    Runnable beforeRecord = () -> {};

    SealingEngine(DataSource database, Path keys, String name, Clock clock) {
        jdbc = JdbcClient.create(database);
        audit = AuditInMemory.log(database, clock);
        rows = new SealRows(jdbc);
        folder = new SealFolder(keys, name);
        var transactions = new DataSourceTransactionManager(database) {
            @Override
            protected void prepareForCommit(DefaultTransactionStatus status) {
                Runnable once = beforeCommit;
                beforeCommit = () -> {};
                once.run();
            }
        };
        sealer = new Sealer(rows, folder, this, audit, transactions, clock);
        chain = new StoredChain(rows, folder);
    }

    /** Returns the event's number. */
    long record(String comment) {
        audit.record(AuditEvent.of(AuditKind.LOGIN, "olga", "Logged in").withComment(comment));
        return jdbc.sql("select max(no) from audit_event").query(Long.class).single();
    }

    void seal() {
        try {
            sealer.sealPending();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies this engine's public key, as the manual says, and returns the copy. */
    Path copyKeyTo(SealFolder other) throws IOException {
        try (Stream<Path> files = Files.list(folder.path())) {
            Path key = files.filter(file -> file.toString().endsWith(".pub"))
                    .findFirst()
                    .orElseThrow();
            return Files.copy(key, other.path().resolve(key.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** Each fault in the database as its kind and its subject. */
    List<String> faults() throws IOException {
        return chain.verify().faults().stream().map(SealingEngine::named).toList();
    }

    static String named(SealFault fault) {
        return fault.kind() + " " + fault.subject();
    }

    SortedMap<String, String> export() throws IOException {
        return export(new ByteArrayOutputStream());
    }

    SortedMap<String, String> export(ByteArrayOutputStream zip) throws IOException {
        chain.export(zip, LocalDateTime.now(ZoneOffset.UTC));
        return Auditor.unpack(zip.toByteArray());
    }

    @Override
    public List<String> pending(int atMost) {
        List<String> sealed =
                jdbc.sql("select run_id from sealed_run").query(String.class).list();
        return ended.keySet().stream()
                .filter(run -> !sealed.contains(run))
                .limit(atMost)
                .toList();
    }

    @Override
    public void write(String runId, Writer out) throws IOException {
        Runnable once = beforeRecord;
        beforeRecord = () -> {};
        once.run();
        if (ended.get(runId).equals(UNREADABLE)) {
            throw new IllegalStateException("its plan is no JSON");
        }
        out.write(ended.get(runId));
    }
}
