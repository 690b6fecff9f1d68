package io.quiesce.web.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.deploy.DeployedFile;
import io.quiesce.runbooks.deploy.DeployedVersion;
import io.quiesce.runbooks.deploy.VersionHistory;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.folder.ShippedFiles;
import java.io.IOException;
import java.util.Optional;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the diagrams of a runbook, and its folder for Camunda Modeler. */
@RestController
record RunbookDownloads(RunbookViews views, VersionHistory history, ShippedFiles shipped) {

    /** Sends plain text, because a browser would render an editor's XML as a page of ours. */
    @GetMapping("/runbooks/{runbook}/diagram")
    ResponseEntity<byte[]> diagram(
            @PathVariable String runbook,
            @RequestParam(defaultValue = "") String version,
            @RequestParam Optional<String> process) {
        String id = process.orElse(runbook);
        RunbookFile diagram = history.findFiles(views.requireVersion(runbook, version)).stream()
                .map(DeployedFile::file)
                .filter(file -> file.kind() == FileKind.DIAGRAM && file.id().equals(id))
                .findFirst()
                .orElseThrow(() -> RequestRefused.unknown("diagram in this runbook", id));
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, UTF_8))
                .body(diagram.text().getBytes(UTF_8));
    }

    @GetMapping("/runbooks/{runbook}/download")
    ResponseEntity<byte[]> download(@PathVariable String runbook, @RequestParam(defaultValue = "") String version)
            throws IOException {
        DeployedVersion selected = views.requireVersion(runbook, version);
        RunbookArchive archive = new RunbookArchive(selected, history.findFilesToEdit(selected), shipped.readAll());
        return ResponseEntity.ok()
                .contentType(new MediaType("application", "zip"))
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename(archive.fileName())
                                .build()
                                .toString())
                .body(archive.toZip());
    }
}
