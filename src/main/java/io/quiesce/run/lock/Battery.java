package io.quiesce.run.lock;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells steps how reported power failures affect a run. Thread-safe; works in the caller's transaction.
 *
 * <p>Two people can approve the shutdown for a power failure in advance. With the policy {@code go-on}, it then leaves
 * out unreachable hosts and accepts warnings that are not about data. A failure is <i>in doubt</i> if there are signs
 * that the power is back, such as hosts that have booted.
 */
public interface Battery {

    /** Returns when the power of this cluster, or of its site, failed; empty unless it is still out. */
    Optional<Instant> onBatterySince(String cluster);

    /** Returns when a power failure of this cluster, or of its site, was last reported. It may be over. */
    Optional<Instant> lastReport(String cluster);

    /** Whether a power failure is ending this run or its series, to make room for the shutdown. */
    boolean mustYield(String runId);

    /** Whether a power failure is reported for this shutdown or its site, and is neither over nor in doubt. */
    boolean isBatteryShutdown(String runId);

    /**
     * Whether this shutdown may no longer be needed, because the power failure of its cluster or site is in doubt. For
     * a shutdown that was started under an approval in advance, also true once the failure is over and the UPS keeps its load.
     */
    boolean mayBeUnnecessary(String runId);

    /**
     * Returns when the power failure ended for which Quiesce has started this shutdown or its site. Empty while this
     * cluster is on battery, and while its UPS may still cut the load.
     */
    Optional<Instant> findEndOfFailure(String runId, String cluster);

    /** Marks this run's power failure as in doubt if all these hosts have booted since it was last reported. */
    void checkBoots(String runId, List<Target> hosts, CommandRunner runner);

    /**
     * Whether a power failure is reported for this shutdown or its site, and two people have chosen {@code go-on} for
     * it.
     */
    boolean hasGoOnPolicy(String runId);

    /** Like {@link #hasGoOnPolicy}, but also true of a plan-only run that previews such a shutdown. */
    boolean leavesOutAbsent(String runId);

    /** Whether this is a plan-only run that previews the shutdown for a power failure. */
    boolean isShutdownPreview(String runId);

    /** Whether a power failure was ever reported for this shutdown or its site. */
    boolean wasBatteryShutdown(String runId);

    /**
     * Returns the warnings that the inventory added for this cluster when the run's approval in advance was given.
     * Empty unless the run is a shutdown under such an approval, or previews one.
     */
    Optional<Set<String>> findToleratedInAdvance(String runId, String cluster);
}
