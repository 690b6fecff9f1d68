package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PlanSurvey;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.stacks.openvstorage.shutdown.ServerFindings;
import io.quiesce.stacks.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.stacks.openvstorage.shutdown.Survey;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for one server",
        keywords = {"survey", "plan"},
        version = 2,
        text = "Checks every node of the cluster without changing anything. It counts the masters and makes the plan"
                + " for one node. If the node must stay online, it reports why.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "mayBeStopped", text = "true if the node can be stopped"),
            @Described.Sets(
                    name = "keptOnline",
                    roles = VariableRole.END_REASON,
                    text = "what keeps it online, or empty"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false,
        doneWhen = "mayBeStopped")
@Component
final class SurveyServer implements PlanSurvey {

    private final EnvironmentProbe look;
    private final NewPlans plans;
    private final HostCheck hosts;
    private final ChangesInEffect changes;
    private final OwnGuest ownGuest;

    SurveyServer(EnvironmentProbe look, NewPlans plans, HostCheck hosts, ChangesInEffect changes, OwnGuest ownGuest) {
        this.look = look;
        this.plans = plans;
        this.hosts = hosts;
        this.changes = changes;
        this.ownGuest = ownGuest;
    }

    @Override
    public Class<SurveyedShutdown> plan() {
        return SurveyedShutdown.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.TAKE_OUT;
    }

    @Override
    public Outcome run(StepContext context) {
        Lease lease = context.lease();
        Cluster cluster = context.cluster();
        Target server = new Target(cluster.name(), lease.setting("node"));
        Survey survey = look.survey(cluster, context);
        changes.closeUndone(context, survey);
        QuorumVerdict quorum = MasterCount.without(server, survey);
        boolean stopsMachines = lease.setting("vms").equals("stop");
        ShutdownPlan stop = ShutdownPlan.ofServer(survey, server);
        List<Finding> ofServer =
                ownGuest.addTo(ServerFindings.of(survey, server, stopsMachines, quorum), context.runId(), survey, stop);
        List<String> answering =
                survey.facts().keySet().stream().map(Target::node).toList();
        List<Finding> findings = hosts.addTo(ofServer, context, answering, List.of(server.node()));
        SurveyedShutdown plan = SurveyedShutdown.of(stop, findings, survey);
        ShownPlan shown = plans.keep(context.runId(), plan, this, ShutdownWording.view(lease, plan));
        String obstacles = obstacles(findings, server);
        String reason = obstacles.isEmpty() ? "" : CountMasters.noteKeptOnline(context, server.node(), obstacles);
        return Outcome.done(
                Map.of("planHash", shown.hash(), "mayBeStopped", obstacles.isEmpty(), "keptOnline", reason),
                Map.of("planView", shown.view()));
    }

    private static String obstacles(List<Finding> findings, Target server) {
        return findings.stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .map(finding -> finding.subject().equals(server.node())
                        ? finding.text()
                        : finding.subject() + ": " + finding.text())
                .collect(Collectors.joining(" "));
    }
}
