package io.quiesce.seal;

import io.quiesce.audit.AuditEvent;
import io.quiesce.audit.AuditInMemory;
import io.quiesce.audit.AuditKind;
import io.quiesce.audit.AuditLog;
import io.quiesce.seal.chain.SealFault;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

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

    SealingEngine(DataSource database, Path keys, String name, Clock clock) {
        jdbc = JdbcClient.create(database);
        audit = AuditInMemory.log(database, clock);
        rows = new SealRows(jdbc);
        folder = new SealFolder(keys, name);
        sealer = new Sealer(rows, folder, this, audit, new DataSourceTransactionManager(database), clock);
        chain = new StoredChain(rows, folder);
    }

    /** Returns the event's number. */
    long record(String comment) {
        audit.record(AuditEvent.of(AuditKind.LOGIN, "olga", "Logged in").withComment(comment));
        return jdbc.sql("select max(no) from audit_event").query(Long.class).single();
    }

    void seal() throws IOException {
        sealer.sealPending();
    }

    /** Each fault in the database as its kind and its subject. */
    List<String> faults() throws IOException {
        return chain.verify().faults().stream().map(SealingEngine::named).toList();
    }

    static String named(SealFault fault) {
        return fault.kind() + " " + fault.subject();
    }

    SortedMap<String, String> export() throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        chain.export(zip);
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
        if (ended.get(runId).equals(UNREADABLE)) {
            throw new IllegalStateException("its plan is no JSON");
        }
        out.write(ended.get(runId));
    }
}
