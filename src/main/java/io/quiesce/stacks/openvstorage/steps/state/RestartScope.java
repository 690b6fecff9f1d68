package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.record.transcript.FlushedVolumes;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Tells the later steps of a restart what they still bring back. */
@Component
public final class RestartScope {
    private final SeenNodes seen;
    private final FlushedVolumes flushed;

    RestartScope(SeenNodes seen, FlushedVolumes flushed) {
        this.seen = seen;
        this.flushed = flushed;
    }

    /** Returns the approved plan, without the nodes that a person has left off at their power-on. */
    public RestartPlan plan(Run run) {
        RestartPlan approved = run.approvedPlan(RestartPreflightResult.class).plan();
        Set<String> leftOff = run.participants().absentFor(Absence.SKIPPED_AT_POWER_ON);
        leftOff.retainAll(seen.findShutDown(approved.cluster()));
        return leftOff.isEmpty()
                ? approved
                : approved.leavingAlone(leftOff).withVolumesOfNodesLeftAlone(flushed.findOwners(approved.cluster()));
    }

    /** Returns the keys of the problems from before a shutdown or a reboot, which are left alone. */
    public Set<String> oldProblems(Run run) {
        return Set.copyOf(
                Originals.isOriginalOrCopy(run.lock().runbook(), RestartPreflightResult.RESTART)
                        ? plan(run).known()
                        : ShutdownPreflightResult.findApprovedReboot(run)
                                .map(ShutdownPreflightResult::known)
                                .orElse(List.of()));
    }
}
