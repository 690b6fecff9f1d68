package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerFailureRuns.Link;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.Battery;
import io.quiesce.steps.machines.HostWatch;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Answers queries from steps about power failures, from the stored reports and approvals. It must not depend on the
 * engine, because the engine depends on the steps.
 */
@Component
record BatteryState(
        Inventory inventory,
        PowerFailureRows failures,
        PowerFailureRuns runs,
        Approvals approvals,
        OutlookRows outlooks,
        Clock clock,
        HostWatch watch)
        implements Battery {

    @Override
    public Optional<Instant> onBatterySince(String cluster) {
        return failuresOf(cluster)
                .filter(failure -> failure.isOngoing(clock.instant()))
                .map(PowerFailure::failedAt)
                .max(Comparator.naturalOrder());
    }

    @Override
    public Optional<Instant> lastReport(String cluster) {
        return failuresOf(cluster).map(PowerFailure::reportedAt).max(Comparator.naturalOrder());
    }

    private Stream<PowerFailure> failuresOf(String cluster) {
        return inventory.withSites(cluster).stream().flatMap(name -> failures.find(name).stream());
    }

    @Override
    public boolean mustYield(String runId) {
        return runs.yields(runId);
    }

    @Override
    public boolean isBatteryShutdown(String runId) {
        return findOngoingFailure(runId).isPresent();
    }

    /** Returns the failure that was reported for this shutdown or its site, unless it is over or in doubt. */
    Optional<PowerFailure> findOngoingFailure(String runId) {
        return runs.findLink(runId)
                .flatMap(link -> failures.find(link.cluster()).filter(link::belongsTo))
                .filter(this::lasts);
    }

    private boolean lasts(PowerFailure failure) {
        return failure.isOngoing(clock.instant())
                && !BatteryPolicy.isInDoubt(failure, watch.since(), watch.lastSeen(failure.cluster()));
    }

    /**
     * Whether the power is known to be still out. After a restart, this engine first needs a new report or a probe of
     * the hosts.
     */
    boolean isCertain(String name) {
        return failures.find(name)
                .filter(this::lasts)
                .filter(failure -> failure.reportedAt().isAfter(watch.since())
                        || !watch.lastSeen(name).isEmpty())
                .isPresent();
    }

    @Override
    public boolean mayBeUnnecessary(String runId) {
        return runs.findLink(runId)
                .filter(link -> !(isBatteryShutdown(runId) && isCertain(link.cluster())))
                .filter(link -> failures.find(link.cluster())
                        .filter(failure -> failure.mayStillCutLoad(clock.instant()))
                        .isEmpty())
                .filter(link -> onBatterySince(link.cluster()).isPresent()
                        || (link.isOwn()
                                && !approvals
                                        .findCovering(link.cluster(), link.reportedAt())
                                        .isEmpty()))
                .isPresent();
    }

    @Override
    public Optional<Instant> findEndOfFailure(String runId, String cluster) {
        Instant now = clock.instant();
        return runs.findLink(runId)
                .filter(Link::isOwn)
                .flatMap(link -> failures.find(link.cluster()))
                .filter(any -> failuresOf(cluster).noneMatch(its -> its.isOngoing(now) || its.mayStillCutLoad(now)))
                .map(PowerFailure::endedAt);
    }

    @Override
    public void checkBoots(String runId, List<Target> hosts, CommandRunner runner) {
        findOngoingFailure(runId).ifPresent(failure -> {
            var seen = watch.boots(hosts, failure.reportedAt(), runs.findBootRequests(failure), runner);
            if (BatteryPolicy.isInDoubt(failure, watch.since(), seen)) {
                failures.markInDoubt(failure);
            }
        });
    }

    @Override
    public boolean hasGoOnPolicy(String runId) {
        return findOngoingFailure(runId).stream()
                .flatMap(failure -> approvals.findCovering(failure.cluster(), failure.failedAt()).stream())
                .anyMatch(Approval::goesOn);
    }

    @Override
    public boolean leavesOutAbsent(String runId) {
        return hasGoOnPolicy(runId)
                || outlooks.findApproval(runId)
                        .flatMap(approvals::find)
                        .filter(Approval::goesOn)
                        .isPresent();
    }

    @Override
    public boolean isShutdownPreview(String runId) {
        return outlooks.findApproval(runId).isPresent();
    }

    @Override
    public boolean wasBatteryShutdown(String runId) {
        return runs.findLink(runId).isPresent();
    }

    @Override
    public Optional<Set<String>> findToleratedInAdvance(String runId, String cluster) {
        return findOngoingFailure(runId).stream()
                .flatMap(failure -> approvals.findCovering(failure.cluster(), failure.failedAt()).stream())
                .map(Approval::no)
                .findFirst()
                .or(() -> outlooks.findApproval(runId))
                .map(no -> approvals.findTolerated(no, cluster));
    }
}
