package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.LEAVE_BLOCKED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveProof;
import io.quiesce.stacks.vxvm.plan.RemainingFindings;
import io.quiesce.stacks.vxvm.plan.ShutdownFindings;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Waits for a quiet cluster and closed volumes, and stores the {@link LeaveObstacles} of each probe as a sample. */
@Described(
        name = "Wait until node may leave",
        text = "Polls the node and the remaining members until nothing blocks the leave. Nothing has"
                + " been asked of the node yet.",
        inputs =
                @Described.Input(
                        name = "drainLimit",
                        label = "Limit",
                        text = "For how long to wait before a person is asked. ${drainLimit}: as the run was "
                                + "started.",
                        kind = InputKind.DURATION,
                        required = true,
                        defaultValue = "${drainLimit}"))
@Component
record WaitUntilNodeMayLeave(NodeRounds rounds) implements Step {

    @Override
    public Outcome run(Run run) {
        return Leaves.remaining(run).stream()
                .findFirst()
                .map(plan -> await(run, plan))
                .orElseGet(Outcome::done);
    }

    private Outcome await(Run run, LeavePlan plan) {
        NodeRound round = rounds.round(this, run, plan.target());
        Reading<Membership> membership = round.readMembership();
        if (LeaveProof.isOut(membership).orElse(false)) {
            return Outcome.done();
        }
        BeforeLeave before = LeaveProbe.read(round, plan, membership);
        Map<String, Reading<Member>> readings = round.members().probeRemaining();
        List<String> obstacles = new ArrayList<>(LeaveObstacles.find(plan, before));
        obstacles.addAll(obstaclesOfOthers(run, plan, readings));
        if (obstacles.isEmpty()) {
            return Outcome.done();
        }
        round.recordWait(obstacles);
        Duration limit = Duration.parse(run.input("drainLimit"));
        return round.ifUnreadable(before.volumeUsage())
                .or(() -> before.groups().flatMap(round::ifUnreadable))
                .or(() -> round.ifAnyUnreadable(readings))
                .orElseGet(() -> round.againUntilTimeout(limit, LEAVE_BLOCKED, VxvmStepSentences.notAsked(obstacles)));
    }

    static List<String> obstaclesOfOthers(Run run, LeavePlan plan, Map<String, Reading<Member>> readings) {
        List<Finding> findings = Leaves.isWholeCluster(run)
                ? new ShutdownFindings(run.cluster(), run.participants().leftOut()).obstacles(plan.node(), readings)
                : RemainingFindings.obstacles(run.cluster(), List.of(plan.node()), readings);
        return findings.stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .map(finding -> finding.subject() + ": " + finding.text().replaceFirst("\\.$", ""))
                .toList();
    }
}
