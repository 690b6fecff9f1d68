package io.quiesce.automation.powerfailure;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.row.RunRows;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnState;
import io.quiesce.runbooks.deploy.CustomStartFields;
import io.quiesce.runbooks.deploy.VersionHistory;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.support.LeaveOut;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Finds the running shutdown of a cluster, or starts one for a power failure. */
@Component
record ShutdownRuns(
        Inventory inventory,
        Originals runbooks,
        CustomStartFields further,
        Approvals approvals,
        ClusterLocks locks,
        Decisions decisions,
        RunbookVersions versions,
        VersionHistory history,
        Plans plans,
        RunRows rows,
        SeriesStore series,
        Battery battery,
        DelegatedDecisions delegatedDecisions,
        Downtimes downtimes,
        ChildRuns children) {

    /** A short drain limit, so that people learn early why a shutdown is slow. Reaching the limit forces nothing. */
    private static final String ASK_AFTER = "PT5M";

    /**
     * Returns the clusters and sites that can shut down unattended: their shutdown runbook has a plan, and needs no
     * start variables beyond the standard ones.
     */
    List<String> clusters() {
        Map<Version, Boolean> unattended = new HashMap<>();
        return inventory.clustersAndSites().stream()
                .filter(cluster -> unattended.computeIfAbsent(
                        new Version(runbook(cluster), versions.releasedFor(cluster.name(), runbook(cluster))),
                        this::canRunUnattended))
                .map(Cluster::name)
                .toList();
    }

    private record Version(String runbook, Optional<String> id) {}

    private boolean canRunUnattended(Version version) {
        return (runbooks.starts().containsKey(version.runbook()) || further.hasPlan(version.runbook(), version.id()))
                && further.findNames(version.runbook(), version.id()).isEmpty();
    }

    private static String runbook(Cluster cluster) {
        return cluster.stack().shutdownRunbook();
    }

    Optional<String> running(String cluster) {
        Optional<String> shutdown = inventory.clusterOrSite(cluster).map(ShutdownRuns::runbook);
        return locks.findByCluster(cluster)
                .filter(lock -> shutdown.equals(Optional.of(lock.runbook())))
                .map(ClusterLock::runId)
                .filter(locks::runExists);
    }

    boolean isSite(String name) {
        return inventory.site(name).isPresent();
    }

    /** Returns the cluster of this name, or those clusters of this site that a power failure shuts down. */
    List<Cluster> clustersOf(String name) {
        List<String> uncovered = findUncovered(name, approvals.findCovering(name));
        return withShutdown(name)
                .filter(cluster -> !uncovered.contains(cluster.name()))
                .toList();
    }

    private Stream<Cluster> withShutdown(String name) {
        return inventory.site(name).map(Site::clusters).orElse(List.of(name)).stream()
                .flatMap(each -> inventory.cluster(each).stream())
                .filter(this::hasShutdown);
    }

    boolean hasShutdown(Cluster cluster) {
        return versions.forStart(cluster.name(), runbook(cluster)).isPresent();
    }

    /** Returns the clusters of a site that have gained their shutdown since each of these approvals was requested. */
    List<String> findUncovered(String site, List<Approval> given) {
        return given.isEmpty() || !isSite(site)
                ? List.of()
                : withShutdown(site)
                        .filter(cluster ->
                                given.stream().allMatch(approval -> approvals.leavesOn(approval.no(), cluster)))
                        .map(Cluster::name)
                        .toList();
    }

    /** Returns the version that would shut this cluster or site down now, followed by those of a site's clusters. */
    List<RunbookVersions.InUse> findVersions(String name) {
        return Stream.concat(Stream.of(name), inventory.site(name).stream().flatMap(site -> site.clusters().stream()))
                .flatMap(each -> inventory.clusterOrSite(each).stream())
                .flatMap(cluster -> versions.findInUse(cluster.name(), runbook(cluster)).stream())
                .toList();
    }

    /**
     * Whether an approved, active shutdown holds this lock. A user's copy of the runbook counts if its id starts with
     * the original's, and it declares that purpose.
     */
    boolean isUnderWay(ClusterLock holder) {
        return inventory
                        .clusterOrSite(holder.cluster())
                        .filter(its -> holder.runbook().startsWith(runbook(its)))
                        .isPresent()
                && locks.runExists(holder.runId())
                && rows.findByIds(List.of(holder.runId())).values().stream()
                        .allMatch(run -> history.findPurpose(run) == RunbookPurpose.SHUTDOWN)
                && isApproved(holder.runId())
                && !isAborted(holder.runId())
                && !isHeld(holder.runId());
    }

    boolean isHeld(String run) {
        return Stream.concat(Stream.of(run), children.activeIds(run).stream())
                .anyMatch(each -> downtimes.findHolding(each).isPresent());
    }

    boolean isApproved(String run) {
        return plans.find(run).map(StoredPlan::approvedBy).isPresent();
    }

    /**
     * Returns the site shutdown that will take this cluster down. It must be approved, or belong to an ongoing power
     * failure.
     */
    Optional<String> findSiteShutdown(String cluster) {
        return inventory.sites().stream()
                .filter(site -> site.clusters().contains(cluster))
                .flatMap(site -> running(site.name()).stream())
                .filter(run -> isApproved(run) || battery.isBatteryShutdown(run))
                .filter(run -> locks.findHeldByRun(run)
                        .filter(site -> !LeaveOut.of(site).has(cluster))
                        .isPresent())
                .filter(run -> !isAborted(run) && !isHeld(run) && !skips(run, cluster))
                .findFirst();
    }

    /** Returns the approval in advance that counts for a failure at that time. One with go-on comes first. */
    Optional<Approval> approval(String name, Instant failure) {
        return approvals.findCovering(name, failure).stream()
                .filter(each -> delegatedDecisions
                        .findMissingRole(each)
                        .or(() -> delegatedDecisions.findMissingClusterRight(name, each))
                        .isEmpty())
                .max(Comparator.comparing(Approval::goesOn));
    }

    private boolean skips(String run, String cluster) {
        return series.find(run).stream()
                .flatMap(its -> its.turns(TurnState.SKIPPED).stream())
                .anyMatch(turn -> turn.name().equals(cluster));
    }

    boolean isAborted(String run) {
        return decisions
                .forRun(run)
                .findLatest(decision -> decision.is("abort"))
                .isPresent();
    }

    /** Whether a shutdown that started now would power the backend nodes off too. */
    boolean includesBackend(String cluster) {
        return approvals.findCovering(cluster).stream().anyMatch(Approval::backend);
    }

    /** Returns the id of the new run. */
    String start(String cluster, String person, Instant failure) {
        Map<String, Object> variables = variables(cluster, "Power failure reported by %s.".formatted(person), failure);
        boolean isApproved = approval(cluster, failure).isPresent();
        return delegatedDecisions.runAsOperator(
                person, isApproved, () -> versions.start(runbookOf(cluster), variables));
    }

    String runbookOf(String cluster) {
        return runbook(inventory.require(cluster));
    }

    Map<String, Object> variables(String cluster, String reason, Instant failure) {
        Map<String, Object> variables =
                new HashMap<>(Map.of("cluster", cluster, "reason", reason, "drainLimit", ASK_AFTER));
        // one approval can name clusters of several stacks, and only some have backend nodes
        if (includesBackend(cluster)
                && runbooks.startOf(runbookOf(cluster))
                        .filter(start -> start.takes("powerOffBackend"))
                        .isPresent()) {
            variables.put("powerOffBackend", true);
        }
        List<String> uncovered = findUncovered(cluster, approvals.findCovering(cluster, failure));
        if (!uncovered.isEmpty()) {
            variables.put(LeaveOut.SETTING, String.join(",", uncovered));
        }
        return variables;
    }
}
