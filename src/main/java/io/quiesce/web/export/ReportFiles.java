package io.quiesce.web.export;

import io.quiesce.record.transcript.BugReportText;
import io.quiesce.record.transcript.BugReports;
import io.quiesce.record.transcript.BugReports.BugReportSummary;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.stereotype.Component;

/** Builds the download files of bug reports on request. A file has the same bytes each time. Thread-safe. */
@Component
public final class ReportFiles {

    /** The file format: an archive of the report and its logs, or the report alone. */
    public enum ReportFormat {
        zip,
        md
    }

    private final BugReports reports;

    ReportFiles(BugReports reports) {
        this.reports = reports;
    }

    public static String name(int number, boolean masked, ReportFormat format) {
        return "bug-report-%d%s.%s".formatted(number, masked ? "-masked" : "", format);
    }

    /** A file; empty if the run has no report of this number. */
    public Optional<byte[]> file(String runId, int number, boolean masked, ReportFormat format) {
        return reports.findByRun(runId).stream()
                .filter(report -> report.number() == number)
                .findFirst()
                .map(report -> file(runId, report, masked, format));
    }

    private byte[] file(String runId, BugReportSummary report, boolean masked, ReportFormat format) {
        BugReportText text = reports.find(runId, report.number(), masked)
                .orElseThrow(() -> new IllegalStateException(
                        "the bug report %d of the run %s is not whole".formatted(report.number(), runId)));
        return format == ReportFormat.zip
                ? ReportArchive.pack(text, report.at())
                : text.markdown().getBytes(StandardCharsets.UTF_8);
    }

    /** Lists the files of a run's reports without their content, the newest report first. */
    List<ReportFile> findByRun(String runId) {
        List<ReportFile> files = new ArrayList<>();
        for (BugReportSummary report : reports.findByRun(runId)) {
            for (boolean masked : List.of(false, true)) {
                for (ReportFormat format : ReportFormat.values()) {
                    byte[] bytes = file(runId, report, masked, format);
                    String name = name(report.number(), masked, format);
                    String path = "/runs/%s/reports/%d.%s?masked=%s".formatted(runId, report.number(), format, masked);
                    files.add(new ReportFile(
                            report.number(), masked, name, path, bytes.length, DigestUtils.sha256Hex(bytes)));
                }
            }
        }
        return files;
    }
}
