package io.quiesce.web.pages;

import io.quiesce.automation.powerfailure.Approval;
import io.quiesce.automation.powerfailure.Approval.ApprovalState;
import io.quiesce.automation.powerfailure.Approvals;
import io.quiesce.automation.powerfailure.Outlook;
import io.quiesce.automation.powerfailure.Outlooks;
import io.quiesce.automation.powerfailure.PowerFailures;
import io.quiesce.automation.powerfailure.PowerReportOutcome;
import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.ReportObstacles;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.camunda.bpm.engine.IdentityService;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The endpoints that the daemon of a power supply calls. */
@RestController
record PowerFailureApi(
        PowerFailures failures,
        Approvals approvals,
        IdentityService identity,
        Clock clock,
        ClusterPrivileges privileges,
        Outlooks outlooks,
        ReportObstacles obstacles) {

    private static final int MAX_NAME_LENGTH = 255;

    /**
     * Says whether a cluster's shutdown is approved, should its power fail now.
     *
     * @param outlook null unless it is approved and has been checked
     * @param warnings what may keep a report from arriving
     */
    record Ready(
            String cluster,
            boolean approved,
            String text,
            @Nullable Outlook outlook,
            List<String> warnings) {}

    /** Lets a person who sets up a daemon test its access. Changes nothing. */
    @GetMapping("/power-failure")
    List<Ready> ready(@RequestParam(name = "cluster", defaultValue = "") List<String> clusters, Visitor visitor) {
        visitor.require(Privilege.REPORT_POWER_FAILURE);
        clusters.forEach(cluster -> privileges.require(visitor, Privilege.REPORT_POWER_FAILURE, cluster));
        List<String> known = failures.clusters();
        return clusters.stream().map(cluster -> ready(cluster, known)).toList();
    }

    private Ready ready(String cluster, List<String> known) {
        if (!known.contains(cluster)) {
            return new Ready(cluster, false, RunSentences.cannotShutDown(known), null, List.of());
        }
        String obstacle = RunSentences.NOT_APPROVED;
        for (Approval approval : approvals.findOpen()) {
            if (approval.clusters().contains(cluster) && approval.state(Instant.now(clock)) == ApprovalState.APPROVED) {
                Optional<String> lack = failures.whyInvalid(approval);
                if (lack.isEmpty()) {
                    return new Ready(
                            cluster,
                            true,
                            "Its shutdown is approved until %s.".formatted(approval.until()),
                            outlooks.find(cluster).orElse(null),
                            obstacles.sentences(approval));
                }
                obstacle = lack.get();
            }
        }
        return new Ready(cluster, false, obstacle, null, List.of());
    }

    /** @param clusters the clusters that are losing power; an empty list never means all */
    @PostMapping("/power-failure")
    ResponseEntity<List<PowerReportOutcome>> begin(
            @RequestParam(name = "cluster", defaultValue = "") List<String> clusters, Visitor visitor) {

        List<PowerReportOutcome> outcomes =
                report(clusters, visitor, own -> failures.reportFailure(own, visitor.person()));
        return ResponseEntity.status(status(outcomes)).body(outcomes);
    }

    /** Scripts repeat a report until it is answered with 2xx. */
    private static HttpStatus status(List<PowerReportOutcome> outcomes) {
        List<ReportState> states =
                outcomes.stream().map(PowerReportOutcome::state).toList();
        if (states.contains(ReportState.refused)) {
            return HttpStatus.CONFLICT;
        }
        return states.contains(ReportState.ignored) ? HttpStatus.OK : HttpStatus.ACCEPTED;
    }

    /** @param keepsLoad whether the UPS will go on supplying the hosts, because it has not begun its own shutdown */
    @DeleteMapping("/power-failure")
    List<PowerReportOutcome> back(
            @RequestParam(name = "cluster", defaultValue = "") List<String> clusters,
            @RequestParam(defaultValue = "false") boolean keepsLoad,
            Visitor visitor) {
        return report(clusters, visitor, own -> failures.reportRestored(own, visitor.person(), keepsLoad));
    }

    /** Handles a report without the caller's rights in the engine, because a power supply's login sees no runs. */
    private List<PowerReportOutcome> report(
            List<String> clusters, Visitor visitor, Function<List<String>, List<PowerReportOutcome>> handling) {
        visitor.require(Privilege.REPORT_POWER_FAILURE);
        for (String cluster : clusters) {
            if (cluster.length() > MAX_NAME_LENGTH || cluster.chars().anyMatch(Character::isISOControl)) {
                throw RequestRefused.wrong(
                        "A value of cluster is no name: expected at most %d characters, and no control character."
                                .formatted(MAX_NAME_LENGTH));
            }
        }
        List<String> own = clusters.stream()
                .filter(cluster -> privileges.isAllowed(visitor, Privilege.REPORT_POWER_FAILURE, cluster))
                .toList();
        // one cluster of another team must not keep the others from going down
        List<PowerReportOutcome> outcomes = own.isEmpty() && !clusters.isEmpty()
                ? List.of()
                : Visitor.bypassingRights(identity, () -> handling.apply(own));
        clusters.forEach(cluster -> privileges.require(visitor, Privilege.REPORT_POWER_FAILURE, cluster));
        return outcomes;
    }
}
