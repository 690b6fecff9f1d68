package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.record.transcript.Origin;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.volumes.Volumes;

/** Names the things that a run makes on vPools, so that the run can find and remove them. */
public final class LeftoverNames {

    private LeftoverNames() {}

    public static String snapshot(String runId) {
        return Volumes.PREFIX + runMark(runId);
    }

    /**
     * Names a snapshot that is made while guests still run. The name differs from {@link #snapshot}, so that it is
     * never taken as proof of the final flush. Both are deleted together.
     */
    public static String earlySnapshot(Run run, int number) {
        return snapshot(run.id()) + ".early-" + number;
    }

    /** Returns the part of a name that is unique to the run. */
    public static String runMark(String runId) {
        String prefix = Origin.runPrefix(runId);
        return prefix.substring(0, prefix.length() - 1);
    }
}
