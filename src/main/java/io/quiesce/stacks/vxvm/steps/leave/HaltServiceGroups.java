package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.remote.hosts.ActReceipt;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.SurveyedLeave;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.ServiceGroups;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Halts one group at a time, and skips groups that are already offline on the node. */
@Described(
        name = "Stop service groups",
        keywords = {"VCS"},
        version = 2,
        text = "The step stops each service group of the approved plan that mounts nothing, parents "
                + "before children. It asks VCS to switch the group to another node or to take it offline. "
                + "It waits until VCS says that this is done.",
        destructive = true,
        plan = true)
@Component
final class HaltServiceGroups implements Step {

    private final LeaveRecords records;
    private final NodeRounds rounds;

    HaltServiceGroups(LeaveRecords records, NodeRounds rounds) {
        this.records = records;
        this.rounds = rounds;
    }

    @Override
    public Outcome run(StepContext context) {
        LeavePlan plan = context.approvedPlan(SurveyedLeave.class).plan();
        NodeRound round = rounds.round(this, context, plan.target()).skippedBy(VxvmStepSentences.IF_HALT_IS_SKIPPED);
        records.change(context.runId(), record -> record.withNode(plan.node()));
        List<GroupMove> moves =
                plan.moves().stream().filter(move -> !move.mounts()).toList();
        if (moves.isEmpty()) {
            return round.done();
        }
        Reading<Vcs> look = round.readServiceGroups();
        if (look instanceof Reading.NotRead<Vcs> silent) {
            return round.unanswered(silent);
        }
        Vcs vcs = look.orElseThrow();
        for (GroupMove move : moves) {
            if (!vcs.isOffline(move.group(), plan.host())) {
                return halt(round, plan.host(), move, vcs);
            }
        }
        return round.done();
    }

    private Outcome halt(NodeRound round, String host, GroupMove move, Vcs vcs) {
        String group = move.group();
        Optional<Outcome> no = vcs.isMoving(group, host) ? Optional.empty() : round.unlessItMayStop();
        if (no.isPresent()) {
            return no.get();
        }
        round.recordAndOpenChange(record -> record.withGroup(move));
        if (vcs.isMoving(group, host)) {
            return round.againOrFailed(VxvmStepSentences.notOffline(group, vcs));
        }
        ServiceGroups groups = new ServiceGroups(round.requests());
        Reading<ActReceipt> answer = move.to().isEmpty()
                ? groups.offline(round.node(), group, host)
                : groups.switchTo(round.node(), group, move.to());
        return round.afterRequest(
                answer, "VCS refused to stop the service group " + group, VxvmStepSentences.notOffline(group, vcs));
    }
}
