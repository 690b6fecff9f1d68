package io.quiesce.automation.powerfailure;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.run.lease.Battery;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Answers the steps from the stored reports and approvals. It must not depend on the engine, which needs the steps. */
@Component
final class BatteryState implements Battery {

    private final Inventory inventory;
    private final PowerFailureRows failures;
    private final PowerFailureRuns runs;
    private final YieldingRuns yielding;
    private final Approvals approvals;
    private final OutlookRows outlooks;
    private final Clock clock;

    BatteryState(
            Inventory inventory,
            PowerFailureRows failures,
            PowerFailureRuns runs,
            YieldingRuns yielding,
            Approvals approvals,
            OutlookRows outlooks,
            Clock clock) {
        this.inventory = inventory;
        this.failures = failures;
        this.runs = runs;
        this.yielding = yielding;
        this.approvals = approvals;
        this.outlooks = outlooks;
        this.clock = clock;
    }

    @Override
    public Optional<Instant> since(String cluster) {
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
        Stream<String> sites = inventory.sites().stream()
                .filter(site -> site.clusters().contains(cluster))
                .map(Site::name);
        return Stream.concat(Stream.of(cluster), sites).flatMap(name -> failures.of(name).stream());
    }

    @Override
    public boolean mustYield(String runId) {
        return yielding.contains(runId);
    }

    @Override
    public boolean drives(String runId) {
        return runs.outage(runId).isPresent();
    }

    @Override
    public boolean goesOn(String runId) {
        return runs.outage(runId).stream()
                .flatMap(outage -> approvals.of(outage.cluster(), outage.failedAt()).stream())
                .anyMatch(Approval::goesOn);
    }

    @Override
    public boolean leavesOutAbsent(String runId) {
        return goesOn(runId)
                || outlooks.approvalOf(runId)
                        .flatMap(approvals::find)
                        .filter(Approval::goesOn)
                        .isPresent();
    }

    @Override
    public boolean isOutlook(String runId) {
        return outlooks.approvalOf(runId).isPresent();
    }

    @Override
    public boolean hasDriven(String runId) {
        return runs.contains(runId);
    }
}
