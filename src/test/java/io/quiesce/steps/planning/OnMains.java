package io.quiesce.steps.planning;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.run.lease.Battery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The power has never failed. */
final class OnMains implements Battery {

    @Override
    public Optional<Instant> since(String cluster) {
        return Optional.empty();
    }

    @Override
    public Optional<Instant> lastReport(String cluster) {
        return Optional.empty();
    }

    @Override
    public boolean mustYield(String runId) {
        return false;
    }

    @Override
    public boolean drives(String runId) {
        return false;
    }

    @Override
    public boolean hasLostItsCause(String runId) {
        return false;
    }

    @Override
    public void checkBoots(String runId, List<Target> hosts, CommandRunner runner) {}

    @Override
    public boolean goesOn(String runId) {
        return false;
    }

    @Override
    public boolean leavesOutAbsent(String runId) {
        return false;
    }

    @Override
    public boolean isOutlook(String runId) {
        return false;
    }

    @Override
    public boolean hasDriven(String runId) {
        return false;
    }
}
