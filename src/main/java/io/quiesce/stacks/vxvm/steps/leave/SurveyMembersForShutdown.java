package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveReadings;
import io.quiesce.stacks.vxvm.plan.ShutdownFindings;
import io.quiesce.stacks.vxvm.plan.ShutdownLeaves;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.ClusterShutdown;
import io.quiesce.stacks.vxvm.steps.state.LeaveWording;
import io.quiesce.stacks.vxvm.steps.state.UndoneChanges;
import io.quiesce.steps.machines.BatteryPlans;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.machines.ShutdownNodes;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for shutdown of members",
        keywords = {"survey", "plan"},
        text = "Checks every node without changing anything, and makes the plan by which all of them leave.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyMembersForShutdown(
        NewPlans plans, HostCheck hosts, BatteryPlans battery, ShutdownNodes shutdowns, UndoneChanges undone)
        implements PreflightStep {

    @Override
    public Class<ClusterShutdown> planType() {
        return ClusterShutdown.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.SHUT_DOWN;
    }

    @Override
    public Outcome run(Run run) {
        battery.leaveOutAbsent(run);
        List<Finding> findings = new ArrayList<>(checkHosts(run));
        if (shutdowns.leaveOutWhatIsOff(run, findings)) {
            findings = new ArrayList<>(checkHosts(run));
        }
        RunScope scope = RunScope.of(run);
        List<LeaveReadings> nodes = LeavePreflight.read(run, scope.remainingNodes(NodeSelector.ALL));
        Map<String, Reading<Member>> readings = nodes.getFirst().readings();
        undone.close(run, readings);
        Set<String> answering = Member.answeredAmong(readings).keySet();
        List<LeavePlan> leaves = ShutdownLeaves.plan(scope.cluster(), nodes);
        findings.addAll(new ShutdownFindings(scope.cluster(), scope.leaveOut().names())
                .all(
                        nodes,
                        leaves,
                        new ClusterMembers(run).startStates(answering),
                        run.power().isBatteryShutdown() || run.power().isShutdownPreview()));
        findings.sort(null);
        Set<String> members = Member.joinedAmong(readings).keySet();
        ClusterShutdown plan = new ClusterShutdown(
                run.clusterName(),
                leaves,
                answering.stream().filter(node -> !members.contains(node)).toList(),
                findings);
        ShownPlan shown = plans.save(run.id(), plan, this, LeaveWording.view(run.lock(), scope.cluster(), plan, nodes));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    private List<Finding> checkHosts(Run run) {
        List<String> applications = RunScope.of(run).remainingApplications().stream()
                .map(Application::name)
                .toList();
        return hosts.checkAllNodes(run, false, Applications.lines(run.cluster(), applications, Application::halt));
    }
}
