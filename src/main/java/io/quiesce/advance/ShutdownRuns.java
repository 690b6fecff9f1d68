package io.quiesce.advance;

import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.transcript.Transcript;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.stereotype.Component;

/** Finds the running shutdown of a cluster, or starts one for a power failure. */
@Component
final class ShutdownRuns {

    /** A short drain limit, so that people learn early why a shutdown is slow. Reaching the limit forces nothing. */
    private static final String ASK_AFTER = "PT5M";

    private static final int LAST_DECISIONS = 20;

    private final ShutdownRunbooks runbooks;
    private final Approvals approvals;
    private final Leases leases;
    private final Transcript transcript;
    private final RuntimeService runtime;
    private final Clock clock;

    ShutdownRuns(
            ShutdownRunbooks runbooks,
            Approvals approvals,
            Leases leases,
            Transcript transcript,
            RuntimeService runtime,
            Clock clock) {
        this.runbooks = runbooks;
        this.approvals = approvals;
        this.leases = leases;
        this.transcript = transcript;
        this.runtime = runtime;
        this.clock = clock;
    }

    Optional<String> running(String cluster) {
        Optional<String> runbook = runbooks.of(cluster);
        if (runbook.isEmpty()) {
            return Optional.empty();
        }
        return leases.of(cluster)
                .filter(lease -> lease.runbook().equals(runbook.get()))
                .map(Lease::rootId)
                .filter(this::exists);
    }

    private boolean exists(String run) {
        return runtime.createProcessInstanceQuery().processInstanceId(run).count() > 0;
    }

    boolean isAborted(String run) {
        return transcript.lastDecisions(run, LAST_DECISIONS).stream()
                .anyMatch(decision -> decision.choice().equals("abort"));
    }

    /** Returns the id of the new run. */
    String start(String cluster, String person) {
        Map<String, Object> variables = new HashMap<>();
        variables.put("cluster", cluster);
        variables.put("reason", "The power fails, as %s reported.".formatted(person));
        variables.put("drainLimit", ASK_AFTER);
        if (approvals.of(cluster, Instant.now(clock)).stream().anyMatch(Approval::backend)) {
            variables.put("powerOffBackend", true);
        }
        return runtime.startProcessInstanceByKey(runbooks.of(cluster).orElseThrow(), variables)
                .getId();
    }
}
