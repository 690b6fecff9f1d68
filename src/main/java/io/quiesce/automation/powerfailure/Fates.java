package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.Outlook.Course;
import io.quiesce.automation.powerfailure.Outlook.Fate;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.Readiness;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.run.lease.PlannedChild;
import io.quiesce.run.lease.ReadOnlyRun;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.steps.children.SeriesPlan;
import io.quiesce.steps.children.SiteCode;
import io.quiesce.steps.planning.NewPlans;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Predicts from a shutdown's plan-only run whether each cluster would shut down unattended in a power failure. */
@Component
final class Fates {

    private static final int NAMED = 3;

    private final Inventory inventory;
    private final Plans plans;
    private final Acceptance acceptance;
    private final NewPlans stored;

    Fates(Inventory inventory, Plans plans, Acceptance acceptance, NewPlans stored) {
        this.inventory = inventory;
        this.plans = plans;
        this.acceptance = acceptance;
        this.stored = stored;
    }

    List<Fate> of(ReadOnlyRun run, Approval approval) {
        String name = run.lease().cluster();
        Optional<StoredPlan> plan = plans.of(run.id()).filter(any -> run.answer() != Readiness.Answer.UNKNOWN);
        if (plan.isEmpty()) {
            return List.of(new Fate(name, Course.waits, "No plan could be made. " + run.why()));
        }
        return inventory
                .site(name)
                .map(site -> ofSite(site, plan.get(), approval))
                .orElseGet(() -> List.of(ofCluster(name, plan.get(), List.of(), approval)));
    }

    private List<Fate> ofSite(Site site, StoredPlan plan, Approval approval) {
        SeriesPlan series = stored.latest(plan.runId(), SeriesPlan.class).orElseThrow();
        List<List<Fate>> tiers = site.tiers().stream()
                .map(tier -> tier.stream()
                        .map(cluster -> inSite(cluster, series, approval))
                        .toList())
                .toList();
        return Outlook.inSite(tiers, approval.goesOn(), site.battery().isPresent());
    }

    private Fate inSite(String cluster, SeriesPlan site, Approval approval) {
        PlannedChild child = site.children().get(cluster);
        if (child != null) {
            return ofCluster(cluster, plans.of(child.runId()).orElseThrow(), child.onlyNoted(), approval);
        }
        Optional<Finding> own = site.findings().stream()
                .filter(finding -> finding.subject().equals(cluster))
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS
                        || SiteCode.OFF_ALREADY.id().equals(finding.code()))
                .findFirst();
        String code = own.map(Finding::code).orElse("");
        if (code.equals(SiteCode.OFF_ALREADY.id())) {
            return new Fate(cluster, Course.off, "");
        }
        return code.equals(SiteCode.STAYS_ON.id())
                ? new Fate(cluster, Course.untouched, "Its stack has no shutdown runbook.")
                : new Fate(cluster, Course.waits, own.map(Finding::text).orElse("No plan could be made."));
    }

    /** @param passing the warnings that will be gone once the earlier tiers of the site have shut down */
    private Fate ofCluster(String cluster, StoredPlan plan, List<Finding> passing, Approval approval) {
        Predicate<Finding> stays = finding -> passing.stream().noneMatch(gone -> gone.covers(finding));
        List<Finding> obstacles = acceptance.obstacles(approval, cluster, plan).stream()
                .filter(stays)
                .toList();
        if (!obstacles.isEmpty()) {
            return new Fate(cluster, Course.waits, Finding.sentences(obstacles, NAMED));
        }
        List<Finding> accepted = plan.findings().stream()
                .filter(stays.and(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT))
                .toList();
        return new Fate(
                cluster,
                Course.unattended,
                accepted.isEmpty() ? "" : "Accepted warnings: " + Finding.sentences(accepted, NAMED));
    }
}
