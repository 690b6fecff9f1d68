package io.quiesce.web.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.Remedy;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.plan.StoredView;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.runbooks.questions.PlanAtApproval;
import io.quiesce.runbooks.questions.PlanViews;
import io.quiesce.web.control.RepeatedRun;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.live.PlanVerdict.OfferedRemedy;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Builds the summary that is shown above a plan. Thread-safe. */
@Component
record PlanVerdicts(
        Plans plans,
        PlanViews views,
        PlanTypes planTypes,
        StartButtons buttons,
        PlanAtApproval approvals,
        RepeatedRun again,
        LastDurations durations) {

    /** Whether one of these tasks is the approval of a plan. */
    boolean containsApproval(List<OpenTask> tasks) {
        return tasks.stream().anyMatch(task -> approvals.findByTask(task.id()).isPresent());
    }

    /** Returns empty if the run has no plan, or if its plan is approved. */
    Optional<PlanVerdict> findByRun(RunFacts run, List<NodeSeen> nodes, List<StartableRunbook> runbooks) {
        return plans.find(run.id())
                .filter(plan -> plan.approvedBy() == null)
                .flatMap(plan -> views.findOrRebuild(run.id())
                        .map(StoredView::whole)
                        .map(view -> answer(run, plan, view, nodes, runbooks)));
    }

    private PlanVerdict answer(
            RunFacts run, StoredPlan plan, JsonNode view, List<NodeSeen> nodes, List<StartableRunbook> runbooks) {
        boolean blocked = view.path("findings").valueStream().anyMatch(PlanVerdicts::blocks);
        List<OfferedRemedy> remedies = view.path("checks")
                .valueStream()
                .filter(check -> check.has("remedy") && check.has("severity"))
                .flatMap(check -> remedy(run, check, runbooks).stream())
                .toList();
        Optional<String> action = runbooks.stream()
                .filter(runbook -> runbook.key().equals(run.runbook().key()))
                .flatMap(runbook -> runbook.action().label(run.cluster(), run.node()).stream())
                .findFirst();
        String title = run.runbook().name() + " on " + run.place();
        String headline = blocked
                ? PlanVerdict.blockedHeadline(
                        action, title, nodeOff(remedies, nodes).orElse(null))
                : action.orElse(title);
        List<PlannedAction> all = planTypes.actionsOf(plan);
        return new PlanVerdict(
                blocked,
                headline,
                plan.madeAt(),
                nodesOf(all, PlannedPower.OFF),
                nodesOf(all, PlannedPower.ON),
                remedies,
                durations.sentence(run).orElse(""),
                again.withSameValues(run).orElse(null));
    }

    private Optional<OfferedRemedy> remedy(RunFacts run, JsonNode check, List<StartableRunbook> runbooks) {
        Remedy remedy = new Remedy(
                check.at("/remedy/runbook").asText(), check.at("/remedy/node").textValue());
        return buttons.findForRemedy(run.cluster(), remedy, runbooks)
                .map(button -> new OfferedRemedy(
                        check.path("name").asText(),
                        check.path("subject").asText(),
                        blocks(check),
                        button.withReasonFrom(run.id())));
    }

    private static boolean blocks(JsonNode finding) {
        return finding.path("severity").asText().equals("blocks");
    }

    private static Optional<String> nodeOff(List<OfferedRemedy> remedies, List<NodeSeen> nodes) {
        return remedies.stream()
                .filter(OfferedRemedy::blocks)
                .findFirst()
                .flatMap(remedy -> nodes.stream()
                        .filter(node -> node.presence() == NodePresence.DOWN)
                        .map(NodeSeen::name)
                        .filter(remedy.button().node()::equals)
                        .findFirst());
    }

    private static List<String> nodesOf(List<PlannedAction> actions, PlannedPower power) {
        return actions.stream()
                .filter(action -> action.power() == power)
                .map(PlannedAction::where)
                .distinct()
                .toList();
    }
}
