package io.quiesce.web.pages;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.seal.Seals;
import io.quiesce.web.visitor.Visitor;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.view.RedirectView;

/** Serves the sealed export and the public keys, and receives <i>Verify again</i>. They need the right of /audit. */
@RestController
record SealPages(Seals seals, AuditLog audit) {

    @GetMapping("/audit/export.zip")
    void export(Visitor visitor, HttpServletResponse response) throws IOException {
        boolean written = seals.export(() -> {
            audit.recordAtOnce(
                    AuditEvent.of(AuditKind.LOG_EXPORTED, visitor.person(), "Exported the log with its seals"));
            return download(response, "application/zip", "quiesce-audit.zip");
        });
        if (!written) {
            throw RequestRefused.notNow("Another export is being written. Try again when it has ended.");
        }
    }

    @GetMapping("/audit/allowed_signers")
    void keys(HttpServletResponse response) throws IOException {
        byte[] keys = seals.allowedSigners().getBytes(StandardCharsets.US_ASCII);
        download(response, MediaType.APPLICATION_OCTET_STREAM_VALUE, "allowed_signers")
                .write(keys);
    }

    @PostMapping("/audit/verify")
    RedirectView verifyAgain() {
        seals.verifyAgain();
        RedirectView page = new RedirectView("/audit", true);
        page.setStatusCode(HttpStatus.SEE_OTHER);
        return page;
    }

    private static OutputStream download(HttpServletResponse response, String type, String name) throws IOException {
        response.setContentType(type);
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment().filename(name).build().toString());
        return response.getOutputStream();
    }
}
