package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.facts.Naming;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.ClusterShutdown;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Ends the leave at hand in the shutdown of a cluster, so that the next node may go. Asks no host. */
@Described(
        name = "Count leaves",
        text =
                "In the shutdown of a cluster, finds out whether a member is left, and whether all nodes have left cleanly.",
        sets = {
            @Described.Sets(
                    name = "membersLeft",
                    roles = VariableRole.REQUESTS_ROUND,
                    text = "true if a node is still to leave"),
            @Described.Sets(name = "anyNodeLeft", text = "true if this run has made a node leave"),
            @Described.Sets(
                    name = "allLeftCleanly",
                    text = "true if each node that was a member is proved to have left cleanly")
        },
        raisesStepFailed = false)
@Component
record CountLeaves(Plans plans) implements Step {

    @Override
    public Outcome run(Run run) {
        List<String> asked = run.memory().get(LeaveRecord.MEMO).stream()
                .filter(record -> record.leave() != LeaveProgress.NOT_ASKED)
                .map(LeaveRecord::node)
                .toList();
        run.memory().add(Leaves.OVER, asked);
        ClusterShutdown plan = plans.find(run.id()).orElseThrow().document().stackPlan(ClusterShutdown.class);
        List<String> clean = run.memory().get(Leaves.CLEAN);
        List<String> others = plan.leaves().stream()
                .map(LeavePlan::node)
                .filter(node -> !plan.out().contains(node) && !clean.contains(node))
                .toList();
        boolean membersLeft = others.stream()
                .anyMatch(node ->
                        !asked.contains(node) && !run.participants().leftOut().contains(node));
        if (!membersLeft && !others.isEmpty()) {
            run.note("Not proved to have left cleanly: %s. The restart may resynchronise volumes."
                    .formatted(Naming.all(others)));
        }
        return Outcome.done(Map.of(
                "membersLeft", membersLeft, "anyNodeLeft", !asked.isEmpty(), "allLeftCleanly", others.isEmpty()));
    }
}
