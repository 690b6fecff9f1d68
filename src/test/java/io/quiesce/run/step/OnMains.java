package io.quiesce.run.step;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.Battery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The power has never failed. */
final class OnMains implements Battery {

    @Override
    public Optional<Instant> onBatterySince(String cluster) {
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
    public boolean isBatteryShutdown(String runId) {
        return false;
    }

    @Override
    public boolean mayBeUnnecessary(String runId) {
        return false;
    }

    @Override
    public void checkBoots(String runId, List<Target> hosts, CommandRunner runner) {}

    @Override
    public boolean hasGoOnPolicy(String runId) {
        return false;
    }

    @Override
    public boolean leavesOutAbsent(String runId) {
        return false;
    }

    @Override
    public boolean isShutdownPreview(String runId) {
        return false;
    }

    @Override
    public boolean wasBatteryShutdown(String runId) {
        return false;
    }

    @Override
    public Optional<Set<String>> findToleratedInAdvance(String runId, String cluster) {
        return Optional.empty();
    }

    @Override
    public Optional<Instant> findEndOfFailure(String runId, String cluster) {
        return Optional.empty();
    }
}
