package io.quiesce.runs;

import io.quiesce.advance.Approval;
import io.quiesce.advance.Approval.ApprovalState;
import io.quiesce.advance.Approvals;
import io.quiesce.advance.PowerFailures;
import io.quiesce.advance.PowerFailures.PowerReportOutcome;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The endpoints that the daemon of a power supply calls. */
@RestController
final class PowerFailureApi {

    private final PowerFailures failures;
    private final Approvals approvals;
    private final LastRuns lastRuns;
    private final Clock clock;

    PowerFailureApi(PowerFailures failures, Approvals approvals, LastRuns lastRuns, Clock clock) {
        this.failures = failures;
        this.approvals = approvals;
        this.lastRuns = lastRuns;
        this.clock = clock;
    }

    /** Says whether a cluster's shutdown is approved, should its power fail now. */
    record Ready(String cluster, boolean approved, String text) {}

    /** Lets a person who sets up a daemon test its access. Changes nothing. */
    @GetMapping("/power-failure")
    List<Ready> ready(@RequestParam(name = "cluster", defaultValue = "") List<String> clusters, Visitor visitor) {
        visitor.require(Privilege.REPORT_POWER_FAILURE);
        List<String> known = failures.clusters();
        return clusters.stream().map(cluster -> ready(cluster, known)).toList();
    }

    private Ready ready(String cluster, List<String> known) {
        if (!known.contains(cluster)) {
            return new Ready(cluster, false, RunSentences.cannotShutDown(known));
        }
        String obstacle = RunSentences.NOT_APPROVED;
        for (Approval approval : approvals.open()) {
            if (approval.clusters().contains(cluster) && approval.state(Instant.now(clock)) == ApprovalState.APPROVED) {
                Optional<String> lack = failures.lacks(approval);
                if (lack.isEmpty()) {
                    return new Ready(cluster, true, "Its shutdown is approved until %s.".formatted(approval.until()));
                }
                obstacle = lack.get();
            }
        }
        return new Ready(cluster, false, obstacle);
    }

    /** @param clusters the clusters that are losing power; an empty list never means all */
    @PostMapping("/power-failure")
    ResponseEntity<List<PowerReportOutcome>> begin(
            @RequestParam(name = "cluster", defaultValue = "") List<String> clusters, Visitor visitor) {
        visitor.require(Privilege.REPORT_POWER_FAILURE);
        List<PowerReportOutcome> begun = clusters.isEmpty()
                ? List.of(failures.withoutClusters(visitor.person()))
                : failures.begin(clusters, visitor.person(), lastRuns::leftClusterOff);
        boolean allBegun = begun.stream().noneMatch(each -> each.run().isEmpty());
        return ResponseEntity.status(allBegun ? HttpStatus.ACCEPTED : HttpStatus.CONFLICT)
                .body(begun);
    }

    @DeleteMapping("/power-failure")
    List<PowerReportOutcome> back(
            @RequestParam(name = "cluster", defaultValue = "") List<String> clusters, Visitor visitor) {
        visitor.require(Privilege.REPORT_POWER_FAILURE);
        return failures.back(clusters, visitor.person());
    }
}
