package io.quiesce.runs;

import io.quiesce.advance.Approval;
import io.quiesce.advance.Approval.State;
import io.quiesce.advance.Approvals;
import io.quiesce.advance.PowerFailures;
import io.quiesce.advance.PowerFailures.Begun;
import io.quiesce.runs.LiveRun.Facts;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.camunda.bpm.engine.IdentityService;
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
    private final RunList runs;
    private final SearchChoices choices;
    private final IdentityService identity;
    private final Clock clock;

    PowerFailureApi(
            PowerFailures failures,
            Approvals approvals,
            LastRuns lastRuns,
            RunList runs,
            SearchChoices choices,
            IdentityService identity,
            Clock clock) {
        this.failures = failures;
        this.approvals = approvals;
        this.lastRuns = lastRuns;
        this.runs = runs;
        this.choices = choices;
        this.identity = identity;
        this.clock = clock;
    }

    /** Says whether a cluster's shutdown is approved, should its power fail now. */
    record Ready(String cluster, boolean approved, String text) {}

    /** Lets a person who sets up a daemon test its access. Changes nothing. */
    @GetMapping("/power-failure")
    List<Ready> ready(@RequestParam(name = "cluster", defaultValue = "") List<String> clusters) {
        reporter();
        List<String> known = failures.clusters();
        return clusters.stream().map(cluster -> ready(cluster, known)).toList();
    }

    private Ready ready(String cluster, List<String> known) {
        if (!known.contains(cluster)) {
            return new Ready(
                    cluster,
                    false,
                    "Quiesce cannot shut it down, expected one of %s.".formatted(String.join(", ", known)));
        }
        String why = "Nobody has approved its shutdown in advance.";
        for (Approval approval : approvals.open()) {
            if (approval.clusters().contains(cluster) && approval.state(Instant.now(clock)) == State.APPROVED) {
                why = failures.lacks(approval).orElse("");
                if (why.isEmpty()) {
                    return new Ready(cluster, true, "Its shutdown is approved until %s.".formatted(approval.until()));
                }
            }
        }
        return new Ready(cluster, false, why);
    }

    /** @param clusters the clusters that are losing power; an empty list never means all */
    @PostMapping("/power-failure")
    ResponseEntity<List<Begun>> begin(@RequestParam(name = "cluster", defaultValue = "") List<String> clusters) {
        String person = reporter();
        List<Begun> begun = clusters.isEmpty()
                ? List.of(failures.withoutClusters(person))
                : failures.begin(clusters, person, this::isOff);
        boolean all = begun.stream().noneMatch(each -> each.run().isEmpty());
        return ResponseEntity.status(all ? HttpStatus.ACCEPTED : HttpStatus.CONFLICT)
                .body(begun);
    }

    /** Whether this run determines its cluster's state, ended well, and names a follow-up such as a restart. */
    private boolean isOff(String run) {
        return runs.facts(List.of(run)).stream()
                .filter(lastRuns::tells)
                .anyMatch(
                        facts -> endedWell(facts) && choices.ends().next(facts).isPresent());
    }

    private boolean endedWell(Facts facts) {
        Tone tone = Answer.tone(facts, choices.ends().of(facts));
        return tone == Tone.good || tone == Tone.remarks;
    }

    @DeleteMapping("/power-failure")
    List<Begun> back(@RequestParam(name = "cluster", defaultValue = "") List<String> clusters) {
        return failures.back(clusters, reporter());
    }

    private String reporter() {
        Visitor visitor = Visitor.of(identity);
        if (!visitor.mayReportPowerFailure()) {
            throw RunRefused.notAllowed(
                    "Only power supplies, operators and administrators may report a power failure.");
        }
        return visitor.person();
    }
}
