package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Target;
import io.quiesce.openvstorage.VirtualMachines;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Failures;
import io.quiesce.steps.StillThere;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Start virtual machines",
        text = "Starts each virtual machine of the approved plan that does not run; those that run, and "
                + "all others, are left alone.",
        destructive = true,
        plan = true,
        needs = "lookAtServices",
        owes = "waitForVirtualMachines")
@Component
final class StartVirtualMachines implements Step {

    private final ApprovedPlan plans;
    private final FanOut fanOut;
    private final StillThere stillThere;

    StartVirtualMachines(ApprovedPlan plans, FanOut fanOut, StillThere stillThere) {
        this.plans = plans;
        this.fanOut = fanOut;
        this.stillThere = stillThere;
    }

    @Override
    public Outcome run(Assignment assignment) {
        GuestsToRestart machines = GuestsToRestart.of(
                plans.of(assignment.rootId(), SurveyedRestart.class).plan());
        if (machines.isEmpty()) {
            return Outcome.done();
        }
        Map<Target, String> problems = machines.start(
                new VirtualMachines(assignment.runner()), fanOut, nodes -> stillThere.ask(nodes, assignment.runner()));
        return problems.isEmpty()
                ? Outcome.done()
                : Outcome.disturbed(Failures.onNodes(name(), problems, GuestsToRestart.SKIPPING));
    }
}
