package io.quiesce.vxvm.steps.rejoin;

import io.quiesce.command.Reading;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.StepContext;
import io.quiesce.hosts.Applications;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.lease.Lease;
import io.quiesce.plan.Finding;
import io.quiesce.plan.TimeFormat;
import io.quiesce.steps.hosts.HostCheck;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.steps.plan.PlanSurvey;
import io.quiesce.steps.plan.ShownPlan;
import io.quiesce.vxvm.cluster.Actor;
import io.quiesce.vxvm.cluster.Member;
import io.quiesce.vxvm.plan.JoinFindings;
import io.quiesce.vxvm.steps.state.ClusterMembers;
import io.quiesce.vxvm.steps.state.LeaveRecord;
import io.quiesce.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.vxvm.steps.state.LeaveWording;
import io.quiesce.vxvm.steps.state.NodeChanges;
import io.quiesce.vxvm.steps.state.RejoinPlan;
import io.quiesce.vxvm.steps.state.SurveyedRejoin;
import io.quiesce.vxvm.steps.state.UndoneChanges;
import io.quiesce.vxvm.vcs.ServiceGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for rejoin",
        keywords = {"survey", "plan"},
        text = "Checks the node and every member without changing anything, and makes the plan from "
                + "what earlier runs took from the node.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
final class SurveyBeforeRejoin implements PlanSurvey {

    private final NodeChanges changes;
    private final UndoneChanges undone;
    private final ApprovedPlan plans;
    private final HostCheck hosts;

    SurveyBeforeRejoin(NodeChanges changes, UndoneChanges undone, ApprovedPlan plans, HostCheck hosts) {
        this.changes = changes;
        this.undone = undone;
        this.plans = plans;
        this.hosts = hosts;
    }

    @Override
    public Class<SurveyedRejoin> plan() {
        return SurveyedRejoin.class;
    }

    @Override
    public Outcome run(StepContext context) {
        Lease lease = context.lease();
        Cluster cluster = context.cluster();
        String node = lease.setting("node");
        Map<String, Reading<Member>> looks = new ClusterMembers(context).probeAll();
        undone.close(context, looks);
        Optional<DatedLeaveRecord> lastLeave = changes.pending(cluster.name(), node);
        RejoinPlan plan = plan(cluster, node, looks, lastLeave);
        List<Finding> findings = JoinFindings.of(cluster, node, looks, lastLeave.isPresent());
        List<String> answering = looks.values().stream()
                .flatMap(look -> look.asOptional().stream())
                .map(Member::node)
                .toList();
        List<String> halted =
                lastLeave.map(last -> last.record().applications()).orElse(List.of());
        Map<String, String> lines = Applications.lines(cluster, halted, Application::start);
        SurveyedRejoin surveyed = new SurveyedRejoin(
                plan,
                hosts.addTo(findings, context, answering, List.of(), lines),
                lastLeave.map(DatedLeaveRecord::record).orElse(LeaveRecord.EMPTY));
        ShownPlan shown = plans.keep(context.runId(), surveyed, this, LeaveWording.view(lease, surveyed));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    private static RejoinPlan plan(
            Cluster cluster, String node, Map<String, Reading<Member>> looks, Optional<DatedLeaveRecord> lastLeave) {
        Optional<Member> own = Optional.ofNullable(looks.get(node)).flatMap(Reading::asOptional);
        List<Member> others = Member.joinedAmong(looks).values().stream()
                .filter(member -> !member.node().equals(node))
                .toList();
        return new RejoinPlan(
                cluster.name(),
                node,
                own.map(Member::host).orElse(""),
                own.map(member -> Actor.forJoin(member, others)).orElse(Actor.UNCLEAR),
                cvmGroup(own, others),
                others.stream().map(Member::node).toList(),
                own.map(member -> member.membership().reason()).orElse(""),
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
