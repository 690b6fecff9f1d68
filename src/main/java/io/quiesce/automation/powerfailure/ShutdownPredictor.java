package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.Outlook.ClusterPrediction;
import io.quiesce.automation.powerfailure.Outlook.Course;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.Readiness;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.steps.children.SeriesPlan;
import io.quiesce.steps.children.SiteCode;
import io.quiesce.steps.planning.NewPlans;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Predicts from a shutdown's plan-only run whether each cluster would shut down unattended in a power failure. */
@Component
record ShutdownPredictor(Inventory inventory, Plans plans, FindingAcceptance acceptance, NewPlans stored) {

    private static final int NAMED = 3;
    private static final Map<String, String> WHY_ON = Map.of(
            SiteCode.STAYS_ON.id(), "Its stack has no shutdown runbook.",
            SiteCode.LEFT_OUT.id(), "The approval in advance does not cover it.");

    List<ClusterPrediction> predict(ReadOnlyRun run, Approval approval) {
        String name = run.lock().cluster();
        Optional<StoredPlan> plan = plans.find(run.id()).filter(any -> run.answer() != Readiness.Answer.UNKNOWN);
        if (plan.isEmpty()) {
            return List.of(new ClusterPrediction(name, Course.waits, "No plan could be made. " + run.why()));
        }
        return inventory
                .site(name)
                .map(site -> predictSite(site, plan.get(), approval))
                .orElseGet(() -> List.of(predictCluster(name, plan.get(), List.of(), approval)));
    }

    private List<ClusterPrediction> predictSite(Site site, StoredPlan plan, Approval approval) {
        SeriesPlan series = stored.findLatest(plan.runId(), SeriesPlan.class).orElseThrow();
        List<List<ClusterPrediction>> tiers = site.tiers().stream()
                .map(tier -> tier.stream()
                        .map(cluster -> predictClusterInSite(cluster, series, approval))
                        .toList())
                .toList();
        return Outlook.adjustForTiers(tiers, approval.goesOn(), site.battery().isPresent());
    }

    private ClusterPrediction predictClusterInSite(String cluster, SeriesPlan site, Approval approval) {
        PlannedChild child = site.children().get(cluster);
        if (child != null) {
            return predictCluster(cluster, plans.find(child.runId()).orElseThrow(), child.onlyNoted(), approval);
        }
        Optional<Finding> own = site.findings().stream()
                .filter(finding -> finding.subject().equals(cluster))
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS
                        || SiteCode.OFF_ALREADY.id().equals(finding.code()))
                .findFirst();
        String code = own.map(Finding::code).orElse("");
        if (code.equals(SiteCode.OFF_ALREADY.id())) {
            return new ClusterPrediction(cluster, Course.off, "");
        }
        String whyOn = code.equals(SiteCode.LAYOUT_STAYS_ON.id())
                ? String.join(" ", own.orElseThrow().values().getOrDefault("reason", List.of()))
                : WHY_ON.get(code);
        return whyOn != null
                ? new ClusterPrediction(cluster, Course.untouched, whyOn)
                : new ClusterPrediction(
                        cluster, Course.waits, own.map(Finding::text).orElse("No plan could be made."));
    }

    /** @param passing the warnings that will be gone once the earlier tiers of the site have shut down */
    private ClusterPrediction predictCluster(
            String cluster, StoredPlan plan, List<Finding> passing, Approval approval) {
        Predicate<Finding> stays = finding -> passing.stream().noneMatch(gone -> gone.covers(finding));
        List<Finding> obstacles = acceptance.obstacles(approval, cluster, plan).stream()
                .filter(stays)
                .toList();
        if (!obstacles.isEmpty()) {
            return new ClusterPrediction(cluster, Course.waits, Finding.sentences(obstacles, NAMED));
        }
        List<Finding> accepted = plan.findings().stream()
                .filter(stays.and(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT))
                .toList();
        return new ClusterPrediction(
                cluster,
                Course.unattended,
                accepted.isEmpty() ? "" : "Accepted warnings: " + Finding.sentences(accepted, NAMED));
    }
}
