package io.quiesce.vxvm.steps.leave;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.hosts.Applications;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.plan.Finding;
import io.quiesce.steps.hosts.HostCheck;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.steps.plan.PlanSurvey;
import io.quiesce.steps.plan.ShownPlan;
import io.quiesce.vxvm.cluster.Member;
import io.quiesce.vxvm.cluster.Membership;
import io.quiesce.vxvm.plan.LeaveFindings;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.plan.LeaveSurvey;
import io.quiesce.vxvm.probes.OpenVolumes;
import io.quiesce.vxvm.steps.state.ClusterMembers;
import io.quiesce.vxvm.steps.state.LeaveWording;
import io.quiesce.vxvm.steps.state.SurveyedLeave;
import io.quiesce.vxvm.volumes.Openness;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the membership twice, so that {@link LeaveFindings} can tell whether the cluster is quiet. */
@Described(
        name = "Run pre-flight checks for leave",
        keywords = {"survey", "plan"},
        text = "Checks the node that is to leave and every member without changing anything, and "
                + "makes the plan for the leave.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
final class SurveyMember implements PlanSurvey {

    private final Leases leases;
    private final Inventory inventory;
    private final ClusterMembers members;
    private final ApprovedPlan plans;
    private final HostCheck hosts;

    SurveyMember(Leases leases, Inventory inventory, ClusterMembers members, ApprovedPlan plans, HostCheck hosts) {
        this.leases = leases;
        this.inventory = inventory;
        this.members = members;
        this.plans = plans;
        this.hosts = hosts;
    }

    @Override
    public Class<SurveyedLeave> plan() {
        return SurveyedLeave.class;
    }

    @Override
    public Outcome run(Assignment assignment) {
        Lease lease = leases.ofRun(assignment.runId());
        Cluster cluster = inventory.require(lease.cluster());
        String node = lease.setting("node");
        LeaveSurvey survey = survey(assignment, cluster, node);
        LeavePlan plan =
                LeavePlan.of(cluster, survey, lease.setting("serviceGroups").equals("switch"));
        List<String> answering = Stream.concat(Stream.of(survey.leaving()), survey.others().values().stream())
                .flatMap(look -> look.asOptional().stream())
                .map(Member::node)
                .toList();
        List<Finding> findings = hosts.addTo(LeaveFindings.of(cluster, survey, plan), assignment, answering, List.of());
        SurveyedLeave surveyed = new SurveyedLeave(plan, findings);
        ShownPlan shown =
                plans.keep(assignment.runId(), surveyed, this, LeaveWording.view(lease, surveyed, survey.openness()));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    private LeaveSurvey survey(Assignment assignment, Cluster cluster, String node) {
        Target target = new Target(cluster.name(), node);
        Map<String, Reading<Member>> looks = new TreeMap<>(members.probeAll(cluster.name(), assignment.runner()));
        Reading<Openness> openness = Reading.readable(() -> new OpenVolumes(assignment.runner()).read(target));
        Set<String> running = new TreeSet<>();
        Map<String, String> unknown = new TreeMap<>();
        Applications applications = new Applications(assignment.runner());
        for (Application application : cluster.applications()) {
            Reading<Boolean> runs = applications.runs(target, application);
            if (runs instanceof Reading.NotRead<Boolean> failed) {
                unknown.put(application.name(), failed.why());
            } else if (runs.orElseThrow()) {
                running.add(application.name());
            }
        }
        Reading<Member> leaving = looks.remove(node);
        List<String> nodes = cluster.nodeNames();
        Map<String, Reading<Membership>> later = members.memberships(cluster.name(), nodes, assignment.runner());
        return new LeaveSurvey(node, leaving, openness, looks, later, running, unknown);
    }
}
