package io.quiesce.run.lock;

import java.time.Instant;
import java.util.Map;

/**
 * The exclusive right of one run to do maintenance on one cluster, with the values that it was started with.
 *
 * @param cluster the cluster's name in the inventory
 * @param runId the run: its root process instance id
 * @param runbook the runbook's process id
 * @param person who started the run
 * @param reason why, in the person's words
 * @param settings the validated start variables beside cluster and reason, by name
 */
public record ClusterLock(
        String cluster,
        String runId,
        String runbook,
        String person,
        String reason,
        Map<String, String> settings,
        Instant takenAt) {

    /** The setting that names what a person left out of the run. */
    public static final String LEAVE_OUT = "leaveOut";

    public ClusterLock {
        settings = Map.copyOf(settings);
    }

    /**
     * One of the validated start variables.
     *
     * @throws IllegalArgumentException if the runbook has no such variable
     */
    public String setting(String name) {
        String value = settings.get(name);
        if (value == null) {
            throw new IllegalArgumentException(
                    "the run of %s has no setting '%s', only %s".formatted(runbook, name, settings.keySet()));
        }
        return value;
    }
}
