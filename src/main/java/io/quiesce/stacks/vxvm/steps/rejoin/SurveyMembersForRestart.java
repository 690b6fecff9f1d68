package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.RestartFindings;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.ClusterRestart;
import io.quiesce.stacks.vxvm.steps.state.EarlierLeaves;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveWording;
import io.quiesce.stacks.vxvm.steps.state.NodeChanges;
import io.quiesce.stacks.vxvm.steps.state.RejoinPlan;
import io.quiesce.stacks.vxvm.steps.state.UndoneChanges;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for restart of members",
        keywords = {"survey", "plan"},
        text =
                "Checks the nodes that answer without changing anything, and makes the plan from what the shutdown found running.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyMembersForRestart(
        NewPlans plans, HostCheck hosts, NodeChanges changes, UndoneChanges undone, EarlierLeaves earlier)
        implements PreflightStep {

    @Override
    public Class<ClusterRestart> planType() {
        return ClusterRestart.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.BRING_BACK;
    }

    @Override
    public Outcome run(Run run) {
        String cluster = run.clusterName();
        Map<String, Reading<Member>> readings = new TreeMap<>(new ClusterMembers(run).probeRemaining());
        undone.close(run, readings);
        Map<String, List<LeavePlan>> leaves = earlier.ofShutdowns(cluster);

        List<String> nodes = RunScope.of(run).remainingNodes(NodeSelector.ALL);
        readings.keySet().retainAll(nodes);
        Map<String, Member> answers = Member.answeredAmong(readings);
        List<String> members = List.copyOf(Member.joinedAmong(readings).keySet());
        List<LeaveRecord> taken = nodes.stream()
                .map(node ->
                        earlier.takenFrom(cluster, node, leaves.getOrDefault(node, List.of()), members.contains(node)))
                .toList();
        List<RejoinPlan> joins = nodes.stream()
                .map(node -> join(
                        new Target(cluster, node),
                        answers,
                        changes.findPending(cluster, node)
                                .flatMap(last -> earlier.find(last.run(), node))
                                .or(() -> leaves.getOrDefault(node, List.of()).stream()
                                        .findFirst()),
                        LeaveRecord.ofNode(node, taken)))
                .toList();
        List<String> applications = taken.stream()
                .flatMap(record -> record.applications().stream())
                .distinct()
                .toList();
        List<Finding> findings = new ArrayList<>(
                hosts.checkAllNodes(run, true, Applications.lines(run.cluster(), applications, Application::start)));
        findings.addAll(RestartFindings.find(
                cluster,
                readings,
                changes.findTakenOut(cluster),
                !leaves.isEmpty(),
                taken.stream().anyMatch(record -> !record.groups().isEmpty())));
        findings.sort(null);
        List<String> ranBefore = leaves.values().stream()
                .flatMap(List::stream)
                .flatMap(leave -> leave.moves().stream())
                .map(GroupMove::group)
                .distinct()
                .sorted()
                .toList();
        ClusterRestart plan = new ClusterRestart(cluster, joins, members, taken, ranBefore, findings);
        ShownPlan shown = plans.save(run.id(), plan, this, LeaveWording.view(run.lock(), run.cluster(), plan));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    private static RejoinPlan join(
            Target node, Map<String, Member> answers, Optional<LeavePlan> leave, LeaveRecord taken) {
        Optional<Member> own = Optional.ofNullable(answers.get(node.node()));

        return new RejoinPlan(
                node.cluster(),
                node.node(),
                // without VCS or a membership, a node cannot tell whether the cluster knows it with its domain
                leave.map(LeavePlan::host).orElse(""),
                leave.map(LeavePlan::actor).orElseGet(() -> Actor.ofCluster(answers.values())),
                leave.map(LeavePlan::cvmGroup).orElse(""),
                List.of(),
                own.map(member -> member.membership().reason()).orElse(Membership.USER_INITIATED_STOP),
                "",
                "",
                RejoinPlan.undoing(taken));
    }
}
