package io.quiesce.web.rest;

import io.quiesce.core.api.Routes;
import io.quiesce.core.api.SupportBundle;
import io.quiesce.web.bundle.SupportBundles;
import io.swagger.v3.oas.annotations.Operation;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the support bundle of a run, to the pages and to the API. */
@RestController
final class SupportBundleApi {

    private final SupportBundles bundles;

    SupportBundleApi(SupportBundles bundles) {
        this.bundles = bundles;
    }

    @Operation(summary = "Download the support bundle of a run: versions, findings, commands and outputs, masked.")
    @GetMapping({Routes.SUPPORT_BUNDLE, "/runs/{runId}/support-bundle.json"})
    ResponseEntity<SupportBundle> readSupportBundle(@PathVariable String runId) {
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .header("Content-Disposition", "attachment; filename=\"" + SupportBundle.fileName(runId) + "\"")
                .header("X-Content-Type-Options", "nosniff")
                .body(bundles.make(runId));
    }
}
