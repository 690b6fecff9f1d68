package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.GabClients;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import java.util.ArrayList;
import java.util.List;

/** Lists the actions of a reboot that follow the leave, in order. They are all derived from the plan of the leave. */
final class RebootActions {

    private RebootActions() {}

    static List<PlannedAction> beforeReboot(LeavePlan plan) {
        String node = plan.node();
        List<PlannedAction> actions = new ArrayList<>();
        if (plan.actor() == Actor.VCS) {
            actions.add(new PlannedAction(node, "stop VCS").withCommand(() -> GabClients.STOP_VCS));
        }
        actions.add(new PlannedAction(node, "stop CFS if it runs").withCommand(() -> GabClients.STOP_CFS));
        actions.add(
                new PlannedAction(node, "verify that GAB ports f, h, u, v and w are closed").withKind(StepKind.check));
        return actions.stream().map(action -> action.doneBy("closeGabPorts")).toList();
    }

    static List<PlannedAction> afterReboot(LeavePlan plan, LeaveRecord earlier, List<Application> applications) {
        return RejoinPlan.afterReboot(plan, earlier).actions(RejoinPlan.takenBy(plan, earlier), applications);
    }
}
