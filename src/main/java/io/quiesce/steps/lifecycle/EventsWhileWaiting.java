package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.steps.planning.RebootsSinceApproval;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Finds the events that occurred while a run waited for its start time, such as a power failure. They need a new
 * approval even if the plan is unchanged. Thread-safe.
 */
@Component
record EventsWhileWaiting(
        SiteClusters siteClusters,
        Inventory inventory,
        Battery battery,
        OpenChanges changes,
        DeployedDiagram diagrams,
        ChildRuns children,
        ReadOnlyRuns readOnlyRuns,
        Downtimes downtimes,
        RebootsSinceApproval reboots) {

    private static final String SUPERSEDED =
            "Another version of the runbook or of its scripts was deployed. This run keeps the old one."
                    + " To use the new one, reject this plan and start a new run.";

    /** Call it once the plan has been made again. */
    List<PlanChange> find(WaitingRun run) {
        ClusterLock lock = run.lock();
        List<PlanChange> events = new ArrayList<>(reboots.find(lock.runId(), lock.runId()));
        downtimes
                .findHolding(lock.runId())
                .ifPresent(downtime -> events.add(new PlanChange("downtime", lock.cluster(), downtime.sentence())));
        if (diagrams.isSuperseded(lock.runId())) {
            events.add(new PlanChange("new version", lock.runbook(), SUPERSEDED));
        }
        for (String cluster : siteClusters.findAffected(lock)) {
            battery.lastReport(cluster)
                    .filter(lock.takenAt()::isBefore)
                    .ifPresent(time -> events.add(new PlanChange(
                            "power failure",
                            cluster,
                            "A power failure was reported at %s.".formatted(TimeFormat.text(time)))));
            Optional<Repair> repair = repairOf(run, inventory.require(cluster));
            changes.entries(cluster).stream()
                    .filter(entry -> entry.since().isAfter(lock.takenAt()))
                    .map(OpenChanges.Entry::change)
                    .filter(change -> repair.filter(its -> its.putsBack(change)).isEmpty())
                    .forEach(
                            change -> events.add(new PlanChange("new change still in effect", cluster, change.text())));
        }
        return events;
    }

    /** In a site, the cluster's latest plan-only run shows what will be done there. */
    private Optional<Repair> repairOf(WaitingRun run, Cluster cluster) {
        String runId = run.lock().runId();
        if (run.lock().cluster().equals(cluster.name())) {
            return Optional.of(new Repair(
                    new RunScope(run.lock(), cluster),
                    diagrams.readForRun(runId).actions()));
        }
        return children.findByParent(runId).stream()
                .filter(child -> child.cluster().equals(cluster.name()))
                .max(Comparator.comparing(ChildRun::startedAt))
                .flatMap(child -> readOnlyRuns
                        .find(child.id())
                        .map(planned -> new Repair(
                                new RunScope(planned.lock(), cluster),
                                diagrams.readVersion(child.definitionId()).actions())));
    }
}
