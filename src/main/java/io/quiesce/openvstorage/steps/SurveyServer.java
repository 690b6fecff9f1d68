package io.quiesce.openvstorage.steps;

import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.openvstorage.QuorumGuard;
import io.quiesce.openvstorage.ServerFindings;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.openvstorage.Survey;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Finding.Severity;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.ApprovedPlan.Shown;
import io.quiesce.steps.EngineHost;
import io.quiesce.steps.PlanSurvey;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Described(
        name = "Survey server",
        version = 2,
        text = "The step looks at every node of the cluster without changing anything. It counts the "
                + "masters and makes the plan for one server. If the server has to stay online, the step "
                + "says why.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "mayBeStopped", text = "true if nothing keeps the server online"),
            @Described.Sets(name = "keptOnline", text = "what keeps it online, or empty"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false,
        doneWhen = "mayBeStopped")
@Component
final class SurveyServer implements PlanSurvey {

    private final Leases leases;
    private final Inventory inventory;
    private final EnvironmentLook look;
    private final MasterCount masters;
    private final ApprovedPlan plans;
    private final EngineHost engineHost;
    private final KeptOnline keptOnline;
    private final SurveyedMachines machines;

    SurveyServer(
            Leases leases,
            Inventory inventory,
            EnvironmentLook look,
            MasterCount masters,
            ApprovedPlan plans,
            EngineHost engineHost,
            KeptOnline keptOnline,
            SurveyedMachines machines) {
        this.leases = leases;
        this.inventory = inventory;
        this.look = look;
        this.masters = masters;
        this.plans = plans;
        this.engineHost = engineHost;
        this.keptOnline = keptOnline;
        this.machines = machines;
    }

    @Override
    public Class<SurveyedPlan> plan() {
        return SurveyedPlan.class;
    }

    @Override
    public Outcome run(Assignment assignment) {
        Lease lease = leases.ofRun(assignment.rootId());
        Cluster cluster = inventory.require(lease.cluster());
        Target server = new Target(cluster.name(), lease.setting("node"));
        Survey survey = look.survey(cluster, assignment.runner());
        QuorumGuard.Verdict quorum = masters.without(server, survey);
        List<Finding> findings = machines.with(
                ServerFindings.of(survey, server, lease.setting("vms").equals("stop"), quorum, engineHost.ids()),
                assignment.rootId(),
                survey,
                assignment.runner());
        SurveyedPlan plan = SurveyedPlan.of(ShutdownPlan.ofServer(survey, server), findings, survey);
        Shown shown = plans.keep(assignment.rootId(), plan, this, PlanView.of(lease, plan));
        String why = findings.stream()
                .filter(finding -> finding.severity() == Severity.BLOCKS)
                .map(finding -> finding.subject().equals(server.node())
                        ? finding.text()
                        : finding.subject() + ": " + finding.text())
                .collect(Collectors.joining(" "));
        return Outcome.done(
                Map.of(
                        "planHash",
                        shown.hash(),
                        "mayBeStopped",
                        why.isEmpty(),
                        "keptOnline",
                        why.isEmpty() ? "" : keptOnline.because(assignment.rootId(), server.node(), why)),
                Map.of("planView", shown.view()));
    }
}
