package io.quiesce.steps.children;

import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Site;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredView;
import io.quiesce.run.series.Listing;
import io.quiesce.run.series.Turn;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.steps.children.SeriesOrder.Tiers;
import io.quiesce.steps.machines.ShutdownNodes;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Lists the clusters of a site as the turns of a series, and prepares their plans for the site's approver. */
@Component
record SiteTurns(
        Inventory inventory,
        ReadOnlyStarts starts,
        Originals runbooks,
        Plans plans,
        DeployedDiagram diagrams,
        ClusterLocks locks,
        ShutdownNodes nodes,
        OpenChanges changes,
        WaitingRuns waiting) {

    Listing list(Run run, SeriesOrder order) {
        ClusterLock lock = run.lock();
        List<List<String>> tiers =
                inventory.site(lock.cluster()).map(Site::tiers).orElse(List.of());
        List<Turn> turns = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (int place = 1; place <= tiers.size(); place++) {
            int tier = order.tiers() == Tiers.REVERSED ? tiers.size() + 1 - place : place;
            for (String name : tiers.get(tier - 1)) {
                Cluster cluster = inventory.require(name);
                String runbook = cluster.stack().id() + "-" + order.runbook();
                Turn turn = Turn.ofCluster(name, tier, runbook);
                Optional<Finding> untouched = whyNot(cluster, runbook, lock);
                Optional<Finding> late = untouched.isEmpty() ? whyLate(run, turn) : Optional.empty();
                untouched.or(() -> late).ifPresent(findings::add);
                late.flatMap(any -> stillInEffect(name)).ifPresent(findings::add);
                if (untouched.isEmpty()) {
                    turns.add(late.isPresent() ? turn.plannedLate() : turn);
                }
            }
        }
        if (turns.isEmpty()) {
            findings.add(
                    tiers.isEmpty()
                            ? Finding.blocks(lock.runbook(), SiteCode.NO_SITE, lock.cluster())
                            : Finding.blocks(lock.cluster(), SiteCode.NO_CLUSTER));
        }
        return new Listing(order.runbook(), turns, List.of(), findings);
    }

    /**
     * Returns why a cluster is planned only when its turn comes; empty if it is planned now. That applies if it is
     * locked by another run or already off. It always applies under the {@code go-on} policy, so that no cluster waits
     * for the checks of another.
     */
    private Optional<Finding> whyLate(Run run, Turn turn) {
        boolean isBusy = locks.findHeldByRun(run.id()).isPresent() && !holds(run, turn.name());
        if (isBusy || run.power().hasGoOnPolicy()) {
            return Optional.of(Finding.informs(turn.name(), SiteCode.PLANNED_LATE));
        }
        return ifAllSilent(run, turn).filter(SiteTurns::areOff).isPresent()
                ? Optional.of(Finding.informs(turn.name(), SiteCode.OFF_ALREADY))
                : Optional.empty();
    }

    /** Reports the open changes of a cluster that is planned late. The site's plan would not show them otherwise. */
    private Optional<Finding> stillInEffect(String cluster) {
        List<String> texts = Stream.concat(
                        changes.findByCluster(cluster).stream(), changes.findHidden(cluster).stream())
                .map(OpenChange::text)
                .sorted()
                .toList();
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.informs(cluster, OpenChangeCode.STILL_IN_EFFECT, texts));
    }

    boolean holds(Run run, String cluster) {
        return locks.findByCluster(cluster)
                .filter(held -> held.runId().equals(run.id()))
                .isPresent();
    }

    static boolean areOff(List<Sighting> nodes) {
        return nodes.stream().allMatch(Sighting::isProvedOff);
    }

    /** Returns the state of the nodes that the turn would power off, if it is a shutdown and none of them answers. */
    Optional<List<Sighting>> ifAllSilent(Run run, Turn turn) {
        boolean backendToo = "true".equals(run.lock().settings().get("powerOffBackend"));
        return inventory
                .cluster(turn.name())
                .filter(cluster -> cluster.stack().shutdownRunbook().equals(turn.runbook("")))
                .flatMap(cluster -> nodes.ifAllSilent(nodes.findTargets(cluster, backendToo), run.runner()));
    }

    private Optional<Finding> whyNot(Cluster cluster, String runbook, ClusterLock lock) {
        if (LeaveOut.of(lock).has(cluster.name())) {
            return Optional.of(Finding.needsConsent(cluster.name(), SiteCode.LEFT_OUT));
        }
        if (!starts.isDeployed(runbook)) {
            // only a note in a scheduled readiness check, where a permanent warning would hide new ones
            boolean isRoutine = lock.person().equals(Starter.SCHEDULE)
                    && waiting.find(lock.runId()).isEmpty();
            FindingSeverity severity = isRoutine ? FindingSeverity.INFORMS : FindingSeverity.NEEDS_CONSENT;
            return Optional.of(
                    runbook.equals(cluster.stack().shutdownRunbook())
                            ? Finding.of(severity, cluster.name(), SiteCode.STAYS_ON, runbook)
                            : Finding.informs(cluster.name(), SiteCode.STAYS_AS_IT_IS, runbook));
        }
        return starts.furtherFields(runbook, cluster.name()).isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.blocks(cluster.name(), SiteCode.NEEDS_FORM, runbook));
    }

    /** Returns those settings of the site's run that the runbook of a cluster takes. */
    Map<String, String> settingsFor(String runbook, ClusterLock site) {
        Map<String, String> settings = new HashMap<>(site.settings());
        settings.remove(LeaveOut.SETTING);
        settings.keySet()
                .removeIf(name -> runbooks.startOf(runbook)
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
                            .flatMap(other -> nodesOf(other).stream())
                            .toList();
                    return SitePlan.qualified(new EarlierTiers(gone, nodesOf(part)).downgradeWarnings(part));
                })
                .toList();
    }

    private List<Node> nodesOf(ChildPlan part) {
        return inventory.require(part.turn().name()).nodes();
    }

    PlanView view(ClusterLock lock, List<ChildPlan> parts, List<Finding> findings) {
        String title = "%s, %s".formatted(diagrams.readForRun(lock.runId()).name(), lock.cluster());
        List<String> untouched = inventory.site(lock.cluster()).stream()
                .flatMap(site -> site.clusters().stream())
                .filter(name ->
                        parts.stream().noneMatch(part -> part.turn().name().equals(name)))
                .toList();
        return SitePlan.view(
                PlanView.of(lock, title, List.of(), findings), parts, untouched, part -> viewOf(lock, part));
    }

    private PlanView viewOf(ClusterLock lock, ChildPlan part) {
        if (!part.turn().hasOwnPlan()) {
            return PlanView.of(lock, part.turn().name(), List.of(), List.of());
        }
        StoredView stored =
                plans.find(part.run().runId()).orElseThrow().document().view().orElseThrow();
        return Json.read("the plan of a child run", stored.whole(), PlanView.class);
    }
}
