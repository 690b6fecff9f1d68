package io.quiesce.web.pages;

import io.quiesce.web.control.RetainedLocks;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.control.RunRetry;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The JSON API for intervening in a run: abort it, retry a stuck step, or release its cluster lock. */
@RestController
record RunControlApi(RunAbort aborts, RunRetry stuck, RetainedLocks kept) {

    record ReasonBody(@Nullable String reason) {}

    record ControlReceipt(String run, String text) {}

    @PostMapping(path = "/runs/{runId}/abort", consumes = MediaType.APPLICATION_JSON_VALUE)
    ResponseEntity<ControlReceipt> abort(@PathVariable String runId, @RequestBody ReasonBody request, Visitor visitor) {
        aborts.abort(runId, visitor, request.reason());
        return ResponseEntity.accepted().body(new ControlReceipt(runId, RunSentences.BEING_ABORTED));
    }

    @PostMapping("/runs/{runId}/retry")
    ResponseEntity<ControlReceipt> retry(@PathVariable String runId, Visitor visitor) {
        stuck.retry(runId, visitor);
        return ResponseEntity.accepted().body(new ControlReceipt(runId, "Retrying the stuck step."));
    }

    /** Releases the cluster that an ended run still holds, after an administrator has inspected it. */
    @PostMapping(path = "/runs/{runId}/give-back", consumes = MediaType.APPLICATION_JSON_VALUE)
    ControlReceipt giveBack(@PathVariable String runId, @RequestBody ReasonBody request, Visitor visitor) {
        kept.release(runId, visitor, request.reason());
        return new ControlReceipt(runId, "The cluster is unlocked.");
    }
}
