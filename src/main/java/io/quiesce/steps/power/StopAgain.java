package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.drawn.DrawnCommand;
import io.quiesce.steps.drawn.RepeatedWaits;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RebootOption;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Stop again after the patch",
        keywords = {"drain", "repeatAfterPatch"},
        internal = true,
        text = "A patch may start services again. If the run was started with patch, this step repeats the last "
                + "earlier change that has the property repeatAfterPatch, on the chosen nodes that await their reboot. "
                + "Then it repeats the waits that follow that change.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true,
        skipMeans = Absence.SKIPPED_AT_REBOOT)
@Component
record StopAgain(
        RebootNodes nodes,
        NodeReboots reboots,
        DeployedDiagram diagrams,
        SentSteps steps,
        DrawnCommand command,
        RepeatedWaits waits)
        implements Step {

    @Override
    public Outcome run(Run run) {
        run.approvedPlan();
        Optional<DrawnAction> stop = RebootOption.PATCH.isOn(run.lock().settings())
                ? DrawnDisruption.repeatedBy(
                        steps.pathOf(run.workId()),
                        diagrams.readForRun(run.id()).actions())
                : Optional.empty();
        List<Target> waiting = stop.isEmpty() ? List.of() : awaitingReboot(run);
        if (waiting.isEmpty()) {
            return Outcome.done();
        }
        Outcome sent = command.repeat(run, stop.orElseThrow(), waiting);
        if (!(sent instanceof Outcome.Done)) {
            return sent;
        }
        List<String> going = Target.names(waiting);
        return waits.await(run, stop.orElseThrow(), going);
    }

    /** Returns the nodes whose reboot is not requested yet. On a retry, others may be rebooting or back already. */
    private List<Target> awaitingReboot(Run run) {
        return nodes.select(run).stream()
                .filter(target ->
                        reboots.current(run.id(), target.node(), run.workId()).state() == NodeReboot.State.PLANNED)
                .toList();
    }
}
