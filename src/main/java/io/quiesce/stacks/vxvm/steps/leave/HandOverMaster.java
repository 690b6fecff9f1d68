package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.NO_SUCCESSOR;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Hand over master role",
        keywords = {"CVM"},
        version = 2,
        text = "If the node is the master of CVM, the step has it hand this role to another member. The "
                + "approved plan names that member. The step does this only while nothing else goes on in "
                + "the cluster. It waits until both nodes agree.",
        changes = NodeScope.CLUSTER,
        plan = true)
@Component
record HandOverMaster(NodeRounds rounds) implements Step {

    private static final String SKIPPING = "The node leaves as master, and the remaining members elect a new one.";

    @Override
    public Outcome run(Run run) {
        LeavePreflightResult approved = run.approvedPlan(LeavePreflightResult.class);
        LeavePlan plan = approved.plan();
        NodeRound round = rounds.round(this, run, plan.target()).skippedBy(SKIPPING);
        Reading<Member> own = round.readMember();
        if (own instanceof Reading.NotRead<Member> silent) {
            return round.unanswered(silent);
        }
        Optional<Member> successor = Optional.empty();
        if (!plan.newMaster().isEmpty()) {
            NodeRound atSuccessor = round.forNode(plan.newMaster());
            Reading<Member> other = atSuccessor.readMember();
            if (other instanceof Reading.NotRead<Member> silent) {
                return atSuccessor.unanswered(silent);
            }
            successor = other.asOptional();
        }
        return carryOut(round, plan, MasterHandover.asApproved(approved, own.orElseThrow(), successor));
    }

    private static Outcome carryOut(NodeRound round, LeavePlan plan, MasterHandover handover) {
        if (handover instanceof MasterHandover.AwaitQuietCluster wait) {
            return round.forNode(wait.node()).againOrFailed(wait.why());
        }
        if (handover instanceof MasterHandover.NoSuccessor) {
            return round.failed(NO_SUCCESSOR, VxvmStepSentences.BECAME_MASTER);
        }
        if (handover instanceof MasterHandover.HandRoleTo ask) {
            return round.afterRequest(
                    new Clustering(round.requests()).handMasterTo(round.node(), ask.host()),
                    "The master role was not handed to " + plan.newMaster(),
                    "The node is still the master.");
        }
        return round.done();
    }
}
