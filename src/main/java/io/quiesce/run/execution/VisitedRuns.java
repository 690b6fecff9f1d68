package io.quiesce.run.execution;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Component;

/**
 * The active runs that this JVM has worked on. Thread-safe.
 *
 * <p>A cancelled step may leave a job running on a node. The next step tries to stop that job and records the attempt
 * here. Later steps skip the job, so they do not wait again for a node that does not answer.
 */
@Component
final class VisitedRuns {

    private final Map<String, Set<String>> tried = new ConcurrentHashMap<>();

    /** Registers a run. Returns true if it is new. */
    boolean register(String runId) {
        return tried.putIfAbsent(runId, ConcurrentHashMap.newKeySet()) == null;
    }

    /** Returns the live set of jobs that this JVM has tried to stop. Callers add to it. */
    Set<String> stopsTried(String runId) {
        return tried.computeIfAbsent(runId, run -> ConcurrentHashMap.newKeySet());
    }

    Set<String> runIds() {
        return Set.copyOf(tried.keySet());
    }

    /** Forgets the runs that have ended. {@code goingOn} filters a set of run ids down to the active runs. */
    void removeEnded(UnaryOperator<Set<String>> goingOn) {
        Set<String> known = runIds();
        Set<String> active = goingOn.apply(known);
        known.stream().filter(runId -> !active.contains(runId)).forEach(tried::remove);
    }
}
