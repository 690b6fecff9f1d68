package io.quiesce.runbooks.questions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Administrators;
import io.quiesce.core.basics.Json;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.run.plan.Plans;
import io.quiesce.runbooks.questions.StandingApproval.Grant;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.springframework.stereotype.Component;

/**
 * Approves the first plan of a run without a task, if a {@link StandingApproval} covers it. The rules for a person's
 * answer apply, and a plan that needs a second person is left to people.
 */
@Component
public final class StandingApprovals {

    private static final String APPROVE = "approve";

    private final List<StandingApproval> approvals;
    private final List<DecisionRule> rules;
    private final ClusterLocks locks;
    private final Plans plans;
    private final PlanViews views;
    private final Decisions decisions;
    private final SecondApprover secondApprover;
    private final ClusterRules clusterRules;

    StandingApprovals(
            List<StandingApproval> approvals,
            List<DecisionRule> rules,
            ClusterLocks locks,
            Plans plans,
            PlanViews views,
            Decisions decisions,
            SecondApprover secondApprover,
            ClusterRules clusterRules) {
        this.approvals = approvals;
        this.rules = List.copyOf(rules);
        this.locks = locks;
        this.plans = plans;
        this.views = views;
        this.decisions = decisions;
        this.secondApprover = secondApprover;
        this.clusterRules = clusterRules;
    }

    /** Returns whether the plan is approved now. The token at the approval then has the answer, and may leave. */
    public boolean approve(String runId, DelegateExecution token) {
        Optional<ClusterLock> lock = locks.findHeldByRun(runId);
        if (lock.isEmpty()
                || plans.find(runId).filter(plan -> plan.lastAgreed().isEmpty()).isEmpty()) {
            return false;
        }
        List<DecisionRule> applying = rules.stream()
                .filter(rule -> rule.isFor(Question.APPROVE_PLAN, lock.get().runbook()))
                .toList();
        Optional<Grant> grant = approvals.stream()
                .flatMap(approval -> approval.covering(runId).stream())
                .filter(granted -> mayApprove(granted.person(), runId, token))
                .findFirst()
                .filter(any -> applying.stream().allMatch(rule -> allows(rule, runId)));
        grant.ifPresent(granted -> {
            applying.forEach(rule -> rule.answered(runId, APPROVE, granted.person()));
            record(runId, token, granted);
        });
        return grant.isPresent();
    }

    /** The person's groups and the rules of the cluster count as they are now. */
    private boolean mayApprove(String name, String runId, DelegateExecution token) {
        Respondent person =
                Respondent.named(name, token.getProcessEngineServices().getIdentityService());
        return isAsked(person, token)
                && clusterRules
                        .findByRun(runId)
                        .refusal(ClusterRight.ANSWER, person.groups())
                        .isEmpty()
                && secondApprover.acceptsGrant(runId, person);
    }

    /**
     * Whether the approval task would be offered to this person; an editor may restrict it to certain people.
     * Expressions are not evaluated, so a task that names its people by an expression is created as usual.
     */
    private static boolean isAsked(Respondent person, DelegateExecution token) {
        if (!(token.getBpmnModelElementInstance() instanceof UserTask task)) {
            return false;
        }
        if (person.name().equals(task.getCamundaAssignee())
                || task.getCamundaCandidateUsersList().contains(person.name())) {
            return true;
        }
        return person.groups().stream()
                .anyMatch(group -> Administrators.GROUPS.contains(group)
                        || task.getCamundaCandidateGroupsList().contains(group));
    }

    private static boolean allows(DecisionRule rule, String runId) {
        return rule.whyNot(runId, APPROVE).isEmpty()
                && rule.needsSecondPerson(runId, APPROVE).isEmpty();
    }

    private void record(String runId, DelegateExecution token, Grant grant) {
        ObjectNode shown = Json.object();
        views.findStored(runId).ifPresent(view -> shown.set(PlanAtApproval.VARIABLE, view.forForm(runId)));
        AnsweredTask task = new AnsweredTask(
                runId,
                token.getProcessInstanceId(),
                token.getActivityInstanceId(),
                token.getCurrentActivityId(),
                Question.APPROVE_PLAN);
        decisions.record(
                new Answer(
                        task,
                        grant.person(),
                        APPROVE,
                        grant.comment(),
                        shown.toString(),
                        DecisionScope.NONE,
                        Optional.empty()),
                event -> event.with("standing", true));
        token.setVariable("decision", APPROVE);
        token.setVariable("comment", grant.comment());
    }
}
