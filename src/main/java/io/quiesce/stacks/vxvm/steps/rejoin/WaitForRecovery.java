package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.RECOVERY_IN_PROGRESS;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.RejoinPlan;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Stores each probe as a sample with the reasons for the wait. */
@Described(
        name = "Wait for recovery",
        text = "Waits while a member resynchronises, reconfigures or fences, because no node can join until then.",
        inputs =
                @Described.Input(
                        name = "drainLimit",
                        label = "Limit",
                        text = "For how long to wait before a person is asked. ${drainLimit}: as the run was "
                                + "started.",
                        kind = InputKind.DURATION,
                        defaultValue = "${drainLimit}"))
@Component
record WaitForRecovery(NodeRounds rounds) implements Step {

    @Override
    public Outcome run(Run run) {
        List<RejoinPlan> joins = RejoinPlan.approved(run);
        boolean isWhole = Leaves.isWholeCluster(run);
        List<String> asked = isWhole
                ? joins.stream().map(RejoinPlan::node).toList()
                : joins.getFirst().members();
        NodeRound round = rounds.round(this, run, joins.getFirst().target()).forNode(asked.getFirst());
        Map<String, Reading<Member>> readings = round.members().probeEach(run.clusterName(), asked);
        if (Member.answeredAmong(readings).isEmpty()) {
            Reading<Member> first = readings.values().iterator().next();
            return round.unanswered((Reading.NotRead<Member>) first);
        }
        boolean haveAllJoined = isWhole
                && Member.joinedAmong(readings).size()
                        == Member.answeredAmong(readings).size();
        List<DrainRow> rows = haveAllJoined ? List.of() : reasonsToWait(readings);
        Drains.saveSample(run, "join", "reasons", rows);
        if (rows.isEmpty()) {
            return Outcome.done();
        }
        return round.againUntilTimeout(
                NodeRounds.drainLimit(run), RECOVERY_IN_PROGRESS, VxvmStepSentences.nobodyAdmitted(rows));
    }

    private static List<DrainRow> reasonsToWait(Map<String, Reading<Member>> readings) {
        List<DrainRow> rows = new ArrayList<>(RecoveryRows.volumeRows(Recovery.of(readings)));
        Member.answeredAmong(readings).forEach((name, member) -> {
            if (!member.membership().isQuiet()) {
                rows.add(new DrainRow("a reconfiguration", name, "is running"));
            }
            if (member.fencing()) {
                rows.add(new DrainRow("fencing", name, "is in progress"));
            }
        });
        return rows;
    }
}
