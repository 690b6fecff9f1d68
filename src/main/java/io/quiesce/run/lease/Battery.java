package io.quiesce.run.lease;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the reported power failures mean for a run. Thread-safe; works in the caller's transaction. */
public interface Battery {

    /** Returns when the power of this cluster, or of its site, failed; empty unless it is still out. */
    Optional<Instant> since(String cluster);

    /** Returns when a power failure of this cluster, or of its site, was last reported. It may be over. */
    Optional<Instant> lastReport(String cluster);

    /** Whether a power failure is ending this run or its series, to make room for the shutdown. */
    boolean mustYield(String runId);

    /** Whether a power failure is reported for this shutdown or its site, and is neither over nor in doubt. */
    boolean drives(String runId);

    /**
     * Whether the power failure of this shutdown, or of its site, is in doubt. If it has started the shutdown under an
     * approval in advance, its end counts too.
     */
    boolean hasLostItsCause(String runId);

    /** Puts the failure that drives this run in doubt if these hosts have all booted since its last report. */
    void checkBoots(String runId, List<Target> hosts, CommandRunner runner);

    /** Whether a power failure is reported for this shutdown or its site, and two people have chosen go-on for it. */
    boolean goesOn(String runId);

    /** Like {@link #goesOn}, but also true of a plan-only run that asks what such a shutdown would find. */
    boolean leavesOutAbsent(String runId);

    /** Whether this is a plan-only run that asks what a shutdown for a power failure would find. */
    boolean isOutlook(String runId);

    /** Whether a power failure was ever reported for this shutdown or its site. */
    boolean hasDriven(String runId);
}
