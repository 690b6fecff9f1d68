package io.quiesce.run.execution;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.record.transcript.Transcript;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/** Clears the hosts of the files of finished steps and the processes of cancelled ones. Thread-safe. */
@Component
record HostLeftovers(
        Transcript transcript,
        CommandRunner wire,
        @Qualifier("everywhere") FanOut everywhere,
        VisitedRuns runs,
        WorkRows rows,
        Clock clock) {

    /** At the first step of a run in this JVM, removes the files of the steps that another JVM finished. */
    void removeInheritedFiles(String runId) {
        if (runs.register(runId)) {
            forget(transcript.findRemovableJobs(runId));
            runs.removeEnded(rows::findActiveRuns);
        }
    }

    /** Removes from hosts the files of steps that ended at least this long ago. Killed engines leave them behind. */
    void removeFilesOlderThan(Duration age) {
        forget(transcript.findRemovableJobs(Instant.now(clock).minus(age)));
    }

    private void forget(List<Transcript.JobOnNode> jobs) {
        jobs.forEach(job -> wire.forget(job.target(), job.id()));
    }

    /**
     * Stops the jobs that a cancelled step, such as a drain's last poll, left running. They could disturb this step.
     */
    void stopOrphanedJobs(WorkItem item, TranscribingRunner runner) {
        for (Target node : runner.stopCancelledJobs(runs.stopsTried(item.runId()), everywhere)) {
            transcript.note(
                    item.runId(),
                    "%s: a command of an interrupted step may still be running; it could not be stopped before %s."
                            .formatted(node.node(), item.step()));
        }
    }
}
