package io.quiesce.web.overview;

import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.ClusterState.Service;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.Tone;
import org.jspecify.annotations.Nullable;

/** @param after the state in which the run left its cluster; null if none was taken */
record EndedRun(RunFacts run, Tone tone, @Nullable ClusterState after) {

    /** Such as {@code ceph-lab: Shutdown was aborted · cluster down}. */
    public String text() {
        String ending = run.place() + ": " + run.ending();
        if (after == null) {
            return ending;
        }
        return ending + (after.service() == Service.UNKNOWN ? " · state " : " · cluster ") + StateNow.words(after);
    }
}
