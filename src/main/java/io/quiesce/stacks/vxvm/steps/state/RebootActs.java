package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.PlannedAct;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.GabClients;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import java.util.ArrayList;
import java.util.List;

/** Lists the actions of a reboot that follow the leave, in order. They are all derived from the plan of the leave. */
final class RebootActs {

    private RebootActs() {}

    static List<PlannedAct> before(LeavePlan plan) {
        String node = plan.node();
        List<PlannedAct> acts = new ArrayList<>();
        if (plan.actor() == Actor.VCS) {
            acts.add(new PlannedAct(node, "stop VCS").sending(() -> GabClients.STOP_VCS));
        }
        acts.add(new PlannedAct(node, "stop CFS if it runs").sending(() -> GabClients.STOP_CFS));
        acts.add(new PlannedAct(node, "verify that GAB ports f, h, u, v and w are closed").ofKind(StepKind.check));
        return acts.stream().map(act -> act.doneBy("closeGabPorts")).toList();
    }

    static List<PlannedAct> after(LeavePlan plan, LeaveRecord earlier, List<Application> applications) {
        return RejoinPlan.afterReboot(plan, earlier).acts(RejoinPlan.takenBy(plan, earlier), applications);
    }
}
