package io.quiesce.web.rest;

import io.quiesce.core.api.Routes;
import io.quiesce.core.api.SupportBundle;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.web.export.SupportBundles;
import io.quiesce.web.visitor.Visitor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the support bundle of a run, to the pages and to the API. */
@RestController
record SupportBundleApi(SupportBundles bundles, AuditLog audit) {

    @Operation(summary = "Download the support bundle of a run: versions, findings, commands and outputs, masked.")
    @GetMapping({Routes.SUPPORT_BUNDLE, "/runs/{runId}/support-bundle.json"})
    ResponseEntity<SupportBundle> readSupportBundle(
            @PathVariable String runId,
            @Parameter(
                            description =
                                    "Whether to include the lines and outputs of your own commands, hooks and scripts.")
                    @RequestParam(defaultValue = "false")
                    boolean ownCommands,
            Visitor visitor) {
        SupportBundle bundle = bundles.make(runId, ownCommands);
        audit.recordAtOnce(AuditEvent.of(AuditKind.BUNDLE_DOWNLOADED, visitor.person(), "Downloaded the support bundle")
                .withRun(runId)
                .with("ownCommands", ownCommands));
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .header("Content-Disposition", "attachment; filename=\"" + SupportBundle.fileName(runId) + "\"")
                .header("X-Content-Type-Options", "nosniff")
                .body(bundle);
    }
}
