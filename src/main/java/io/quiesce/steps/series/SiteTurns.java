package io.quiesce.steps.series;

import io.quiesce.basics.Json;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Site;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Plans;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.approval.PlanView;
import io.quiesce.runbooks.approval.StoredView;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.readonly.ReadOnlyStarts;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.series.Listing;
import io.quiesce.series.Turn;
import io.quiesce.steps.series.SeriesOrder.Tiers;
import io.quiesce.steps.support.LeaveOut;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Lists the clusters of a site as the turns of a series, and prepares their plans for the site's approver. */
@Component
final class SiteTurns {

    private final Inventory inventory;
    private final ReadOnlyStarts starts;
    private final Originals runbooks;
    private final Plans plans;
    private final DeployedDiagram diagrams;

    SiteTurns(Inventory inventory, ReadOnlyStarts starts, Originals runbooks, Plans plans, DeployedDiagram diagrams) {
        this.inventory = inventory;
        this.starts = starts;
        this.runbooks = runbooks;
        this.plans = plans;
        this.diagrams = diagrams;
    }

    Listing list(Lease lease, SeriesOrder order) {
        List<List<String>> tiers =
                inventory.site(lease.cluster()).map(Site::tiers).orElse(List.of());
        List<Turn> turns = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (int place = 1; place <= tiers.size(); place++) {
            int tier = order.tiers() == Tiers.REVERSED ? tiers.size() + 1 - place : place;
            for (String name : tiers.get(tier - 1)) {
                Cluster cluster = inventory.require(name);
                String runbook = cluster.stack().id() + "-" + order.runbook();
                whyNot(cluster, runbook, LeaveOut.of(lease))
                        .ifPresentOrElse(findings::add, () -> turns.add(Turn.ofCluster(name, tier, runbook)));
            }
        }
        if (turns.isEmpty()) {
            findings.add(
                    tiers.isEmpty()
                            ? Finding.blocks(lease.runbook(), SiteCode.NO_SITE, lease.cluster())
                            : Finding.blocks(lease.cluster(), SiteCode.NO_CLUSTER));
        }
        return new Listing(order.runbook(), turns, List.of(), findings);
    }

    /** A missing runbook is only a note. A warning would keep every power failure of the site waiting for a person. */
    private Optional<Finding> whyNot(Cluster cluster, String runbook, LeaveOut leaveOut) {
        if (leaveOut.has(cluster.name())) {
            return Optional.of(Finding.needsConsent(cluster.name(), SiteCode.LEFT_OUT));
        }
        if (!starts.isDeployed(runbook)) {
            boolean isShutdown = runbook.equals(cluster.stack().shutdownRunbook());
            return Optional.of(
                    Finding.informs(cluster.name(), isShutdown ? SiteCode.STAYS_ON : SiteCode.STAYS_AS_IT_IS, runbook));
        }
        return starts.furtherFields(runbook, cluster.name()).isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.blocks(cluster.name(), SiteCode.NEEDS_FORM, runbook));
    }

    /** Returns those settings of the site's run that the runbook of a cluster takes. */
    Map<String, String> settingsFor(String runbook, Lease site) {
        Map<String, String> settings = new HashMap<>(site.settings());
        settings.remove(LeaveOut.SETTING);
        settings.keySet().removeIf(name -> runbooks.startOf(runbook)
                .filter(start -> start.takes(name))
                .isEmpty());
        return settings;
    }

    /** @param parts the plans of the clusters, in the order of their turns */
    List<ChildPlan> forSite(List<ChildPlan> parts, SeriesOrder order) {
        return parts.stream()
                .map(part -> {
                    List<Node> gone = parts.stream()
                            .filter(other ->
                                    order.tiers() == Tiers.AS_LISTED && SitePlan.tier(other) < SitePlan.tier(part))
                            .flatMap(other -> nodes(other).stream())
                            .toList();
                    return SitePlan.qualified(new EarlierTiers(gone, nodes(part)).noted(part));
                })
                .toList();
    }

    private List<Node> nodes(ChildPlan part) {
        return inventory.require(part.turn().name()).nodes();
    }

    PlanView view(Lease lease, List<ChildPlan> parts, List<Finding> findings) {
        String title = "%s, %s".formatted(diagrams.of(lease.runId()).name(), lease.cluster());
        List<String> untouched = inventory.site(lease.cluster()).stream()
                .flatMap(site -> site.clusters().stream())
                .filter(name ->
                        parts.stream().noneMatch(part -> part.turn().name().equals(name)))
                .toList();
        return SitePlan.view(PlanView.of(lease, title, List.of(), findings), parts, untouched, this::viewOf);
    }

    private PlanView viewOf(ChildPlan part) {
        StoredView stored =
                StoredView.in(plans.of(part.run().runId()).orElseThrow().body()).orElseThrow();
        return Json.read("the plan of a child run", stored.whole(), PlanView.class);
    }
}
