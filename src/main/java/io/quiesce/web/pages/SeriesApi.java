package io.quiesce.web.pages;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.series.SeriesControl;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.history.RunList;
import io.quiesce.web.pages.RunControlApi.ControlReceipt;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The JSON API for controlling an active series: pause, resume, skip and requeue. */
@RestController
record SeriesApi(SeriesControl control, RunList runs, ClusterPrivileges privileges) {

    private static final int MAX_NAME = 255;

    /** @param node the name of a node, or of a batch */
    record TurnBody(@Nullable String node, @Nullable String reason) {

        String turn() {
            if (node == null || node.isBlank()) {
                throw RequestRefused.wrong(RunSentences.NEEDS_NODE);
            }
            if (node.length() > MAX_NAME) {
                throw RequestRefused.wrong(RunSentences.tooLong("node", node.length(), "characters", MAX_NAME));
            }
            return node;
        }
    }

    @PostMapping("/runs/{runId}/pause")
    ControlReceipt pause(@PathVariable String runId, Visitor visitor) {
        String person = requireMaySteer(runId, visitor);
        return receipt(runId, control.pause(runId, person), "The series pauses before its next node.");
    }

    @PostMapping("/runs/{runId}/resume")
    ControlReceipt resume(@PathVariable String runId, Visitor visitor) {
        String person = requireMaySteer(runId, visitor);
        return receipt(runId, control.resume(runId, person), "The request for a pause is withdrawn.");
    }

    @PostMapping(path = "/runs/{runId}/skip", consumes = MediaType.APPLICATION_JSON_VALUE)
    ControlReceipt skip(@PathVariable String runId, @RequestBody TurnBody body, Visitor visitor) {
        String person = requireMaySteer(runId, visitor);
        String turn = body.turn();
        String reason = RunAbort.requireReason(body.reason(), RunSentences.SKIP_NEEDS_REASON);
        return receipt(runId, control.skip(runId, turn, person, reason), turn + " is skipped.");
    }

    @PostMapping(path = "/runs/{runId}/requeue", consumes = MediaType.APPLICATION_JSON_VALUE)
    ControlReceipt requeue(@PathVariable String runId, @RequestBody TurnBody body, Visitor visitor) {
        String person = requireMaySteer(runId, visitor);
        return receipt(runId, control.requeue(runId, body.turn(), person), body.turn() + " is back in the series.");
    }

    /** Checks that the run exists and that the visitor may control it, and returns the visitor's login. */
    private String requireMaySteer(String runId, Visitor visitor) {
        privileges.requireOnRun(visitor, Privilege.STEER_SERIES, runId);
        if (runs.rootOf(runId).isEmpty()) {
            throw runs.unknown(runId);
        }
        return visitor.person();
    }

    private static ControlReceipt receipt(String runId, Optional<String> refusal, String text) {
        if (refusal.isPresent()) {
            throw RequestRefused.notNow(refusal.get());
        }
        return new ControlReceipt(runId, text);
    }
}
