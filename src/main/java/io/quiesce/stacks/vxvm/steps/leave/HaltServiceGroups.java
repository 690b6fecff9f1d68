package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.steps.state.GroupRound;
import io.quiesce.stacks.vxvm.steps.state.GroupWork;
import io.quiesce.stacks.vxvm.steps.state.Leave;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.PeerApplications;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Carries out the part of the plan for service groups that comes before the drain. */
@Described(
        name = "Stop service groups",
        keywords = {"VCS"},
        version = 4,
        text = "Switches or stops the service groups of the approved plan, parents before children, except those that"
                + " mount file systems on the node. A group has moved once it is online on another system.",
        parts = GroupRound.class,
        pausesWith = "groupMoving",
        changes = NodeScope.CLUSTER,
        plan = true)
@Component
record HaltServiceGroups(NodeRounds rounds) implements Step {

    @Override
    public Outcome run(Run run) {
        return Leave.inTurn(rounds.leaves(this, run), false, HaltServiceGroups::halt)
                .orElseGet(() -> GroupRound.done(run));
    }

    private static Optional<Outcome> halt(Leave leave) {
        NodeRound round = leave.round().skippedBy(VxvmStepSentences.IF_HALT_IS_SKIPPED);
        GroupWork work = leave.groupWork();
        List<GroupRequest> requests = work.requests(false);
        return GroupRound.advance(round, work, requests)
                .or(() -> new PeerApplications(round).start(GroupRequest.restartedApplications(requests)));
    }
}
