package io.quiesce.web.auditlog;

import static io.quiesce.web.export.RunCsv.cell;

import io.quiesce.core.basics.Json;
import io.quiesce.record.audit.AuditEntry;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Supplier;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

/**
 * Writes entries batch by batch, until a batch is empty. Never closes the output, because a truncated download would
 * then look complete.
 */
public final class AuditFiles {

    private static final String HEADER = "no,time,kind,category,person,second_person,cluster,node,run,runbook,forced,"
            + "imported,text,comment,second_comment,details,time_local,zone";

    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private AuditFiles() {}

    /** Writes CSV (RFC 4180) in which no cell is a formula. {@code time} is in UTC. */
    public static void csv(Supplier<List<AuditEntry>> batches, ZoneId zone, Appendable out) throws IOException {
        CSVPrinter printer =
                CSVFormat.RFC4180.builder().setHeader(HEADER.split(",")).get().print(out);
        for (List<AuditEntry> batch = batches.get(); !batch.isEmpty(); batch = batches.get()) {
            for (AuditEntry entry : batch) {
                printer.printRecord(
                        entry.no(),
                        entry.at(),
                        cell(entry.kind()),
                        cell(entry.category()),
                        cell(entry.person()),
                        cell(entry.secondPerson()),
                        cell(entry.cluster()),
                        cell(entry.node()),
                        cell(entry.runId()),
                        cell(entry.runbook()),
                        entry.forced(),
                        entry.imported(),
                        cell(entry.text()),
                        cell(entry.comment()),
                        cell(entry.detail("secondComment")),
                        cell(Json.write(entry.details())),
                        LOCAL.format(entry.at().atZone(zone)),
                        zone.equals(ZoneOffset.UTC) ? "UTC" : zone);
            }
        }
    }

    /** Writes a JSON array whose elements are the lines that the seal covers. */
    public static void json(Supplier<List<AuditEntry>> batches, Appendable out) throws IOException {
        out.append('[');
        String separator = "\n";
        for (List<AuditEntry> batch = batches.get(); !batch.isEmpty(); batch = batches.get()) {
            for (AuditEntry entry : batch) {
                out.append(separator).append(entry.jsonLine());
                separator = ",\n";
            }
        }
        out.append("\n]\n");
    }
}
