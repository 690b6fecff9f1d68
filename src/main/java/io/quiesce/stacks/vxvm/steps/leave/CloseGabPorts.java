package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.GROUPS_NOT_OFFLINE;
import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.MEMBER_AGAIN;
import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.REQUEST_REFUSED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.GabClients;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import org.springframework.stereotype.Component;

@Described(
        name = "Close GAB ports",
        keywords = {"hastop", "cfsdeinit", "fencing", "reboot"},
        text = "Stops VCS and then CFS on a node that has left cleanly. It waits until the GAB ports f, h, u, v "
                + "and w are closed, because I/O fencing may panic another node if one is open at the reboot.",
        changes = NodeScope.LEAVING_NODE,
        plan = true,
        needs = {"surveyMemberForReboot", "verifyLeave"},
        // the pre-flight checks no longer prove membership, so a diagram must join the node before it mounts
        undoes = "surveyMemberForReboot",
        owes = "mountFileSystems")
@Component
record CloseGabPorts(NodeRounds rounds, Cautions cautions) implements Step {

    @Override
    public Outcome run(Run run) {
        LeavePlan plan = run.approvedPlan(LeavePreflightResult.class).plan();
        NodeRound round = rounds.round(this, run, plan.target());
        Reading<Member> reading = round.readMember();
        if (reading instanceof Reading.NotRead<Member> silent) {
            return round.unanswered(silent);
        }
        Member node = reading.orElseThrow();
        LeaveChanges.closeIfJoined(run, node.membership());
        Outcome outcome = closeNextPort(round, node);
        if (outcome instanceof Outcome.Failed) {
            // people may abandon the run here and reboot the node by hand
            GabPortCheck.warning(node)
                    .map(text -> Caution.warning(plan.cluster(), plan.node(), GabPortCheck.TOPIC, text))
                    .ifPresent(warning -> cautions.save(run.id(), warning));
        } else if (GabPortCheck.openPorts(node).isEmpty()) {
            cautions.clear(plan.cluster(), plan.node(), GabPortCheck.TOPIC, run.now());
        }
        return outcome;
    }

    private static Outcome closeNextPort(NodeRound round, Member node) {
        GabClosing next = GabClosing.next(node);
        GabClients clients = new GabClients(round.requests());
        String stillOpen = "GAB ports are still open: %s.".formatted(String.join(", ", GabPortCheck.openPorts(node)));
        if (next instanceof GabClosing.Closed) {
            round.note(node.node() + ": GAB ports f, h, u, v and w are closed");
            return round.done();
        }
        if (next instanceof GabClosing.StopVcs) {
            return round.checkMayStop()
                    .orElseGet(
                            () -> round.afterRequest(clients.stopVcs(round.node()), "VCS refused to stop", stillOpen));
        }
        if (next instanceof GabClosing.StopCfs) {
            return round.checkMayStop()
                    .orElseGet(
                            () -> round.afterRequest(clients.stopCfs(round.node()), "CFS refused to stop", stillOpen));
        }
        if (next instanceof GabClosing.GroupsNotOffline online) {
            return round.failed(
                    GROUPS_NOT_OFFLINE,
                    "VCS was not stopped, because these service groups are not offline on the node: %s."
                            .formatted(String.join(", ", online.groups())));
        }
        if (next instanceof GabClosing.StopNotAllowed refusal) {
            return round.failed(REQUEST_REFUSED, VcsCode.ENGINE_MAY_NOT_STOP.text(refusal.engineShutdown()));
        }
        return next instanceof GabClosing.NotOut
                ? round.failed(
                        MEMBER_AGAIN,
                        "The node had left, and is now %s."
                                .formatted(node.membership().stateText()))
                : round.againOrFailed(stillOpen);
    }
}
