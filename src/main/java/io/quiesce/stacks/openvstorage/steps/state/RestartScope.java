package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.record.transcript.FlushedVolumes;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.Participants;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Tells the later steps of a restart what they still bring back. */
@Component
public final class RestartScope {
    private final Participants participants;
    private final SeenNodes seen;
    private final FlushedVolumes flushed;

    RestartScope(Participants participants, SeenNodes seen, FlushedVolumes flushed) {
        this.participants = participants;
        this.seen = seen;
        this.flushed = flushed;
    }

    /** Returns the approved plan, without the nodes that a person has left off at their power-on. */
    public RestartPlan plan(StepContext context) {
        RestartPlan approved =
                context.approvedPlan(RestartPreflightResult.class).plan();
        Set<String> leftOff = participants.forRun(context.runId()).absentFor(Absence.SKIPPED_AT_POWER_ON);
        leftOff.retainAll(seen.findShutDown(approved.cluster()));
        return leftOff.isEmpty()
                ? approved
                : approved.leavingAlone(leftOff).withVolumesOfNodesLeftAlone(flushed.findOwners(approved.cluster()));
    }

    /** Returns the keys of the problems from before a shutdown or a reboot, which are left alone. */
    public Set<String> oldProblems(StepContext context) {
        return Set.copyOf(
                Originals.isOriginalOrCopy(context.lock().runbook(), RestartPreflightResult.RESTART)
                        ? plan(context).known()
                        : ShutdownPreflightResult.findApprovedReboot(context)
                                .map(ShutdownPreflightResult::known)
                                .orElse(List.of()));
    }
}
