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
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.Leave;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Close GAB ports",
        keywords = {"hastop", "cfsdeinit", "fencing", "reboot"},
        text =
                "Stops VCS and then CFS on each node that has left. It waits until the GAB ports f, h, u, v "
                        + "and w are closed, because I/O fencing may panic another node if one is open when the node goes down.",
        changes = NodeScope.LEAVING_NODE,
        plan = true,
        needs = {
            "surveyMemberForReboot or surveyMemberForStop or surveyMembersForShutdown",
            "verifyLeave or countLeaves"
        },
        // the pre-flight checks no longer prove membership, so a diagram must join the node before it mounts
        undoes = {"surveyMemberForReboot", "surveyMemberForStop", "surveyMembersForShutdown"},
        owes = {"mountFileSystems", "shutDownHosts"})
@Component
record CloseGabPorts(NodeRounds rounds, Cautions cautions) implements Step {

    @Override
    public Outcome run(Run run) {
        List<Leave> leaves = rounds.leaves(this, run);
        List<String> nodes = leaves.stream().map(leave -> leave.plan().node()).toList();
        Map<String, Reading<Member>> readings = new ClusterMembers(run).probeEach(run.clusterName(), nodes);
        List<Outcome> unfinished = leaves.stream()
                .flatMap(leave ->
                        close(
                                leave.round(),
                                Objects.requireNonNull(readings.get(leave.plan().node())))
                                .stream())
                .toList();
        return NodeRounds.together(unfinished).orElseGet(() -> {
            nodes.forEach(node -> run.note(node + ": GAB ports f, h, u, v and w are closed"));
            return NodeRound.done(run);
        });
    }

    private Optional<Outcome> close(NodeRound round, Reading<Member> reading) {
        if (reading instanceof Reading.NotRead<Member> silent) {
            return Optional.of(round.unanswered(silent));
        }
        Member node = reading.orElseThrow();
        Run run = round.run();
        LeaveChanges.closeIfJoined(run, node.node(), node.membership());
        Optional<Outcome> outcome = closeNextPort(round, node);
        if (outcome.filter(Outcome.Failed.class::isInstance).isPresent()) {
            // people may abandon the run here and reboot the node by hand
            GabPortCheck.warning(node)
                    .map(text -> Caution.warning(run.clusterName(), node.node(), GabPortCheck.TOPIC, text))
                    .ifPresent(warning -> cautions.save(run.id(), warning));
        } else if (GabPortCheck.openPorts(node).isEmpty()) {
            cautions.clear(run.clusterName(), node.node(), GabPortCheck.TOPIC, run.now());
        }
        return outcome;
    }

    private static Optional<Outcome> closeNextPort(NodeRound round, Member node) {
        GabClients clients = new GabClients(round.requests());
        String stillOpen = "GAB ports are still open: %s.".formatted(String.join(", ", GabPortCheck.openPorts(node)));
        return Optional.ofNullable(
                switch (GabClosing.next(node)) {
                    case GabClosing.Closed _ -> null;
                    case GabClosing.StopVcs _ ->
                        round.checkMayStop()
                                .orElseGet(() -> round.afterRequest(
                                        clients.stopVcs(round.node()), "VCS refused to stop", stillOpen));
                    case GabClosing.StopCfs _ ->
                        round.checkMayStop()
                                .orElseGet(() -> round.afterRequest(
                                        clients.stopCfs(round.node()), "CFS refused to stop", stillOpen));
                    case GabClosing.GroupsNotOffline online ->
                        round.failed(
                                GROUPS_NOT_OFFLINE,
                                "VCS was not stopped, because these service groups are not offline on the node: %s."
                                        .formatted(String.join(", ", online.groups())));
                    case GabClosing.StopNotAllowed refusal ->
                        round.failed(REQUEST_REFUSED, VcsCode.ENGINE_MAY_NOT_STOP.text(refusal.engineShutdown()));
                    case GabClosing.NotOut _ ->
                        round.failed(
                                MEMBER_AGAIN,
                                "The node had left, and is now %s."
                                        .formatted(node.membership().stateText()));
                    case GabClosing.Wait _ -> round.againOrFailed(stillOpen);
                });
    }
}
