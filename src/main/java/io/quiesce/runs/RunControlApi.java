package io.quiesce.runs;

import org.camunda.bpm.engine.IdentityService;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The JSON API for stepping into a run: abort it, try again, or give its cluster back. */
@RestController
final class RunControlApi {

    private final RunAbort aborts;
    private final StuckRun stuck;
    private final KeptCluster kept;
    private final IdentityService identity;

    RunControlApi(RunAbort aborts, StuckRun stuck, KeptCluster kept, IdentityService identity) {
        this.aborts = aborts;
        this.stuck = stuck;
        this.kept = kept;
        this.identity = identity;
    }

    record ReasonBody(@Nullable String reason) {}

    record ControlReceipt(String run, String text) {}

    @PostMapping(path = "/runs/{rootId}/abort", consumes = MediaType.APPLICATION_JSON_VALUE)
    ResponseEntity<ControlReceipt> abort(@PathVariable("rootId") String rootId, @RequestBody ReasonBody request) {
        aborts.abort(rootId, Visitor.of(identity), request.reason());
        return ResponseEntity.accepted()
                .body(new ControlReceipt(
                        rootId,
                        "The run is being aborted: its remote work is stopped and what it created is removed."));
    }

    @PostMapping("/runs/{rootId}/retry")
    ResponseEntity<ControlReceipt> retry(@PathVariable("rootId") String rootId) {
        stuck.retry(rootId, Visitor.of(identity));
        return ResponseEntity.accepted().body(new ControlReceipt(rootId, "What was stuck is being tried again."));
    }

    /** Releases the cluster that an ended run still holds, after an administrator has inspected it. */
    @PostMapping(path = "/runs/{rootId}/give-back", consumes = MediaType.APPLICATION_JSON_VALUE)
    ControlReceipt giveBack(@PathVariable("rootId") String rootId, @RequestBody ReasonBody request) {
        kept.giveBack(rootId, Visitor.of(identity), request.reason());
        return new ControlReceipt(rootId, "The cluster is free again.");
    }
}
