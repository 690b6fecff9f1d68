package io.quiesce.run.lock;

import io.quiesce.core.facts.Readiness;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run that holds no cluster lock and can send no change.
 *
 * @param lock the cluster and the start values of the run; it grants nothing
 * @param routine whether the run is hidden in lists and removed soon: a status run, or one that a schedule or a timer
 *     started
 * @param answer what a plan-only run found, or {@code UNKNOWN} for any run that was stopped. Null before that, for a
 *     run that a person aborted or deleted, and for a status run that reached its end
 * @param why the gravest finding, or why the run was stopped; otherwise empty
 * @param endedAt null while the run is active
 */
public record ReadOnlyRun(
        ClusterLock lock,
        Kind kind,
        boolean routine,
        Readiness.@Nullable Answer answer,
        String why,
        @Nullable Instant endedAt) {

    /** What the run is for. */
    public enum Kind {
        PLAN_ONLY,
        STATUS,
        /** One script of {@code scripts/checks/}, on request. */
        CHECK
    }

    public String id() {
        return lock.runId();
    }

    /** The node that the run is about; empty if it is about the whole cluster. */
    public String node() {
        return lock.settings().getOrDefault("node", "");
    }
}
