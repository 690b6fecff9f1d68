package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.inventory.Application;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.plan.Turns;
import io.quiesce.stacks.vxvm.steps.state.Leave;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.steps.support.NodeMemos;
import java.util.List;
import org.springframework.stereotype.Component;

/** Skips applications that are not running. */
@Described(
        name = "Stop applications outside VCS",
        version = 2,
        text = "The step stops the applications of the approved plan that VCS does not manage. It stops "
                + "them one by one, in the order of the inventory. It uses the commands that the inventory "
                + "gives. It waits until it sees that each application is stopped.",
        changes = NodeScope.LEAVING_NODE,
        plan = true)
@Component
record HaltOtherApplications(NodeRounds rounds) implements Step {

    @Override
    public Outcome run(Run run) {
        List<Leave> leaves = rounds.leaves(this, run);
        // mark the nodes as drained first: even if this step is skipped halfway, the applications that it has stopped
        // must be stopped again after a patch
        run.memory()
                .add(
                        NodeMemos.DRAINED,
                        leaves.stream().map(leave -> leave.plan().node()).toList());
        List<Application> applications = run.cluster().applications();
        return Turns.merge(
                        leaves, leave -> leave.plan().applications(), name -> Turns.ofApplication(name, applications))
                .flatMap(turn -> turn
                        .node()
                        .round()
                        .skippedBy(VxvmStepSentences.IF_HALT_IS_SKIPPED)
                        .haltApplications(List.of(turn.work()))
                        .stream())
                .findFirst()
                .orElseGet(() -> NodeRound.done(run));
    }
}
