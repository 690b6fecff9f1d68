package io.quiesce.web.pages;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.ChangeLog;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.evidence.RunChanges;
import io.quiesce.web.export.ReportFiles;
import io.quiesce.web.export.ReportFiles.ReportFormat;
import io.quiesce.web.export.RunExport;
import io.quiesce.web.export.RunExportReader;
import io.quiesce.web.export.RunExportWriter;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.live.WholePlans;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.springframework.http.CacheControl;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.ResponseEntity.BodyBuilder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the downloads of a run: diagrams, outputs, bug reports and the whole record. */
@RestController
record RunDownloads(
        RunList runs,
        Evidence evidence,
        ReportFiles reports,
        RunExportReader exports,
        RunExportWriter writer,
        WholePlans plans,
        RunChanges changes) {

    private static final Duration A_VERSION_NEVER_CHANGES = Duration.ofDays(1);

    /** Stops browsers from guessing the content type or running scripts. The files contain output from hosts. */
    private static final Map<String, String> SANDBOX_HEADERS =
            Map.of("X-Content-Type-Options", "nosniff", "Content-Security-Policy", "sandbox; default-src 'none'");

    /** The diagram of a process that this run used, in the version that it used. */
    @GetMapping("/runs/{runId}/diagram/{definitionId}")
    ResponseEntity<byte[]> diagram(@PathVariable String runId, @PathVariable String definitionId) {
        boolean used = runs.instances(runId, RunList.MAX_INSTANCES).stream()
                .anyMatch(instance -> instance.getProcessDefinitionId().equals(definitionId));
        if (!used) {
            throw RequestRefused.unknown("diagram in this run", definitionId);
        }
        String diagram = exports.diagram(definitionId)
                .orElseThrow(() -> RequestRefused.unknown("diagram in this run", definitionId));
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_XML)
                .cacheControl(CacheControl.maxAge(A_VERSION_NEVER_CHANGES).cachePrivate())
                .body(diagram.getBytes(StandardCharsets.UTF_8));
    }

    /** The latest plan of a run, with no list cut. */
    @GetMapping("/runs/{runId}/plan.json")
    JsonNode plan(@PathVariable String runId) {
        return plans.requireByRun(runId);
    }

    /** The record of a run as a page that needs no server. */
    @GetMapping("/runs/{runId}/record.html")
    void recordAsPage(@PathVariable String runId, HttpServletResponse response) throws IOException {
        RunExport export = beginDownload(runId, response, MediaType.TEXT_HTML);
        writer.writePage(export, response.getWriter());
    }

    /** The record of a run for programs. */
    @GetMapping("/runs/{runId}/record.json")
    void recordAsJson(@PathVariable String runId, HttpServletResponse response) throws IOException {
        RunExport export = beginDownload(runId, response, MediaType.APPLICATION_JSON);
        writer.writeJson(export, response.getWriter());
    }

    /** The facts of a run, and then what {@code quiesce logs} prints. */
    @GetMapping("/runs/{runId}/log.txt")
    void log(@PathVariable String runId, HttpServletResponse response) throws IOException {
        RunFacts run = runs.find(runId).orElseThrow(() -> runs.unknown(runId));
        beginDownload(run, response, MediaType.TEXT_PLAIN, "txt");
        PrintWriter out = response.getWriter();
        ChangeLog log = new ChangeLog(line -> out.append(line).append('\n'));
        log.addLine("%s on %s, run %s".formatted(run.runbook().name(), run.place(), run.id()));
        log.addLine("%s  %s started the run: %s".formatted(TimeFormat.text(run.started()), run.person(), run.reason()));
        log.addAll(after -> changes.find(runId, "", after, Set.of()));
        Instant ended = run.ended();
        log.addLine(
                ended == null
                        ? "The run has not ended yet."
                        : "%s  The run ended: %s".formatted(TimeFormat.text(ended), run.ending()));
    }

    /** Returns a command's standard input as plain text. */
    @GetMapping("/runs/{runId}/commands/{number}/in")
    ResponseEntity<byte[]> input(@PathVariable String runId, @PathVariable long number) {
        return text(
                evidence.input(runId, number).orElseThrow(() -> RequestRefused.unknown("input in this run", number)));
    }

    /** Returns a command's whole stored output as plain text. */
    @GetMapping("/runs/{runId}/commands/{number}/{stream:out|err}")
    ResponseEntity<byte[]> output(@PathVariable String runId, @PathVariable long number, @PathVariable String stream) {
        return text(evidence.output(runId, number, stream)
                .orElseThrow(() -> RequestRefused.unknown("output in this run", number + " " + stream)));
    }

    private static ResponseEntity<byte[]> text(String text) {
        return sandboxed(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A bug report of the run, to be pasted into an issue tracker. */
    @GetMapping("/runs/{runId}/reports/{number}.md")
    ResponseEntity<byte[]> report(
            @PathVariable String runId,
            @PathVariable int number,
            @RequestParam(defaultValue = "false") boolean masked) {
        MediaType markdown = new MediaType(MediaType.TEXT_MARKDOWN, StandardCharsets.UTF_8);
        return file(markdown, runId, number, masked, ReportFormat.md);
    }

    /** Returns a bug report together with its logs. */
    @GetMapping("/runs/{runId}/reports/{number}.zip")
    ResponseEntity<byte[]> archive(
            @PathVariable String runId,
            @PathVariable int number,
            @RequestParam(defaultValue = "false") boolean masked) {
        return file(new MediaType("application", "zip"), runId, number, masked, ReportFormat.zip);
    }

    private ResponseEntity<byte[]> file(MediaType type, String runId, int number, boolean masked, ReportFormat format) {
        byte[] bytes = reports.file(runId, number, masked, format)
                .orElseThrow(() -> RequestRefused.unknown("bug report in this run", number));
        return sandboxed(type)
                .header(HttpHeaders.CONTENT_DISPOSITION, attachment(ReportFiles.name(number, masked, format)))
                .body(bytes);
    }

    /** Reads the record of a run and sets the headers of its download. */
    private RunExport beginDownload(String runId, HttpServletResponse response, MediaType type) {
        RunExport export = exports.readWithChildren(runId).orElseThrow(() -> runs.unknown(runId));
        beginDownload(export.run().run(), response, type, type.getSubtype());
        return export;
    }

    private static void beginDownload(RunFacts run, HttpServletResponse response, MediaType type, String extension) {
        SANDBOX_HEADERS.forEach(response::setHeader);
        response.setContentType(type.toString());
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        String name = "%s-%s-%s.%s".formatted(run.runbook().key(), run.cluster(), run.id(), extension);
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, attachment(name));
    }

    private static String attachment(String name) {
        return ContentDisposition.attachment().filename(name).build().toString();
    }

    private static BodyBuilder sandboxed(MediaType type) {
        return ResponseEntity.ok().contentType(type).headers(headers -> headers.setAll(SANDBOX_HEADERS));
    }
}
