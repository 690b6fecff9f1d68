package io.quiesce.steps.power;

import io.quiesce.record.transcript.Decision;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Check for skipped steps",
        keywords = {"outcome", "result"},
        text = "Finds out whether people have skipped a failed step, a check or a wait in this run. Place it before"
                + " the end that tells a series to continue.",
        sets = {
            @Described.Sets(name = "stepsSkipped", text = "true if a person has skipped a failure or a wait"),
            @Described.Sets(
                    name = "nodesReturned",
                    text = "true if the run has undone a drain after the error NodeNotSpared"),
            @Described.Sets(
                    name = "onlyPatched",
                    text = "true if the run has patched its nodes, and none needed a reboot")
        },
        raisesStepFailed = false)
@Component
record CheckForSkips(StepFailures failures, NodeReboots reboots) implements Step {

    @Override
    public Outcome run(Run run) {
        boolean skipped = run.decisions()
                .findLatest(decision -> decision.skipsWork() || decision.is(Decision.PROCEED))
                .isPresent();
        List<NodeReboot> own = reboots.findByRuns(List.of(run.id()));
        return Outcome.done(Map.of(
                "stepsSkipped",
                skipped,
                "nodesReturned",
                failures.findReturn(run.id()).isPresent(),
                "onlyPatched",
                own.stream().anyMatch(NodeReboot::patched) && own.stream().noneMatch(NodeReboot::wasRequested)));
    }
}
