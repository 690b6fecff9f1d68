package io.quiesce.web.live;

import io.quiesce.run.execution.Work;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.control.RetainedLocks;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.history.RunFacts;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds what stands in the way of a run. Each method returns null if nothing does. Thread-safe. */
@Component
record RunObstacles(RunAbort aborts, Work work, RetainedLocks kept) {

    @Nullable
    String toAbort(RunFacts run) {
        return run.isActive() ? aborts.obstacle(run.id()).orElse(null) : null;
    }

    @Nullable
    String toProgress(RunFacts run) {
        return run.isActive() ? work.trouble().orElse(null) : null;
    }

    @Nullable
    RetainedLockReason toFreeCluster(RunFacts run) {
        return kept.reason(run.id(), run.isActive()).orElse(null);
    }
}
