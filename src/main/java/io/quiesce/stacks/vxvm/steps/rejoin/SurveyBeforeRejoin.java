package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.JoinFindings;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.EarlierLeaves;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveWording;
import io.quiesce.stacks.vxvm.steps.state.MovedGroups;
import io.quiesce.stacks.vxvm.steps.state.NodeChanges;
import io.quiesce.stacks.vxvm.steps.state.PeerPreflight;
import io.quiesce.stacks.vxvm.steps.state.RejoinPlan;
import io.quiesce.stacks.vxvm.steps.state.RejoinPreflightResult;
import io.quiesce.stacks.vxvm.steps.state.UndoneChanges;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for rejoin",
        keywords = {"survey", "plan"},
        text = "Checks the node and every member without changing anything, and makes the plan from what earlier runs"
                + " stopped or moved.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyBeforeRejoin(
        NodeChanges changes,
        UndoneChanges undone,
        NewPlans plans,
        HostCheck hosts,
        EarlierLeaves earlier,
        DeployedDiagram diagrams)
        implements PreflightStep {

    @Override
    public Class<RejoinPreflightResult> planType() {
        return RejoinPreflightResult.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.BRING_BACK;
    }

    @Override
    public Outcome run(Run run) {
        ClusterLock lock = run.lock();
        Cluster cluster = run.cluster();
        String node = lock.setting("node");
        Map<String, Reading<Member>> readings = new ClusterMembers(run).probeAll();
        undone.close(run, readings);
        Optional<DatedLeaveRecord> pending = changes.findPending(cluster.name(), node);
        String host = Optional.ofNullable(readings.get(node))
                .flatMap(Reading::asOptional)
                .map(Member::host)
                .or(() ->
                        pending.flatMap(last -> earlier.find(last.run(), node)).map(LeavePlan::host))
                .orElse("");
        PeerPreflight peers = new PeerPreflight(run, readings, host);
        Optional<DatedLeaveRecord> lastLeave = pending.map(last ->
                new DatedLeaveRecord(last.run(), last.at(), peers.returning(last.record(), MovedGroups.stay(lock))));
        RejoinPlan plan = plan(cluster, node, host, readings, lastLeave);
        // such as a hook that has run before a leave which never took place
        boolean hasDrawnChange =
                run.openChanges().onNodes(List.of(node)).stream().anyMatch(change -> change.is(OpenChange.DRAWN));
        List<Finding> findings = new ArrayList<>(
                switchesOn(run, readings.get(node))
                        ? JoinFindings.findWhileOff(cluster, node, host, readings)
                        : JoinFindings.find(cluster, node, readings, lastLeave.isPresent() || hasDrawnChange));
        lastLeave.ifPresent(last ->
                findings.addAll(JoinFindings.findGroupRestarts(last.record().groups())));
        findings.addAll(peers.findings());
        Collections.sort(findings);
        List<String> answering = readings.values().stream()
                .flatMap(reading -> reading.asOptional().stream())
                .map(Member::node)
                .toList();
        List<String> halted =
                lastLeave.map(last -> last.record().applications()).orElse(List.of());
        Map<String, String> lines = new TreeMap<>(Applications.lines(cluster, halted, Application::start));
        lines.putAll(peers.commandLines());
        RejoinPreflightResult preflightResult = new RejoinPreflightResult(
                plan,
                hosts.addTo(findings, run, answering, List.of(), lines),
                lastLeave.map(DatedLeaveRecord::record).orElse(LeaveRecord.EMPTY));
        ShownPlan shown =
                plans.save(run.id(), preflightResult, this, LeaveWording.view(lock, run.cluster(), preflightResult));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    /** An editor's copy of the runbook may lack the step. */
    private boolean switchesOn(Run run, @Nullable Reading<Member> node) {
        return node instanceof Reading.NotRead<Member> silent
                && Sighting.mayBeOff(silent.result())
                && diagrams.readForRun(run.id()).actions().stream()
                        .anyMatch(action -> action.bean().equals(SharedSteps.SWITCH_ON_HOSTS));
    }

    private static RejoinPlan plan(
            Cluster cluster,
            String node,
            String host,
            Map<String, Reading<Member>> readings,
            Optional<DatedLeaveRecord> lastLeave) {
        Optional<Member> own = Optional.ofNullable(readings.get(node)).flatMap(Reading::asOptional);
        List<Member> others = Member.joinedAmong(readings).values().stream()
                .filter(member -> !member.node().equals(node))
                .toList();
        return new RejoinPlan(
                cluster.name(),
                node,
                host,
                own.map(member -> Actor.forJoin(member, others)).orElseGet(() -> Actor.ofCluster(others)),
                cvmGroup(own, others),
                others.stream().map(Member::node).toList(),
                own.map(member -> member.membership().reason()).orElse(Membership.USER_INITIATED_STOP),
                lastLeave.map(DatedLeaveRecord::run).orElse(""),
                lastLeave.map(leave -> TimeFormat.text(leave.at())).orElse(""),
                lastLeave.map(leave -> RejoinPlan.undoing(leave.record())).orElse(List.of()));
    }

    private static String cvmGroup(Optional<Member> own, List<Member> others) {
        return Stream.concat(own.stream(), others.stream())
                .flatMap(member -> member.cvmGroup().stream())
                .map(ServiceGroup::name)
                .findFirst()
                .orElse("");
    }
}
