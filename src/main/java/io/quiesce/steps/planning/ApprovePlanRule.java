package io.quiesce.steps.planning;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.runbooks.questions.Approvers;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.steps.support.LeaveOut;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Refuses to approve a plan with a blocking finding. An approval covers the plan exactly as it was shown. */
@Component
record ApprovePlanRule(Plans plans, NodeMachines machines, ClusterLocks locks, ClusterRules rules, Approvers approvers)
        implements DecisionRule {

    private static final String APPROVE = "approve";
    private static final int NAMED = 5;
    private static final String NO_PLAN = "There is no plan to approve; reject it and start again.";

    @Override
    public String task() {
        return "Task_ApprovePlan";
    }

    @Override
    public Optional<String> whyNot(String runId, String choice) {
        if (!choice.equals(APPROVE)) {
            return Optional.empty();
        }
        Optional<StoredPlan> plan = plans.find(runId);
        if (plan.isEmpty()) {
            return Optional.of(NO_PLAN);
        }
        return blocking(plan.get()).isEmpty()
                ? Optional.empty()
                : Optional.of("A pre-flight check blocks this plan. Reject it, fix the cause, and start again.");
    }

    private static List<Finding> blocking(StoredPlan kept) {
        return kept.document().findings().stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .toList();
    }

    @Override
    public Optional<String> needsSecondPerson(String runId, String choice) {
        boolean givesUpFlush = choice.equals(APPROVE)
                && plans.find(runId).stream()
                        .flatMap(kept -> kept.document().findings().stream())
                        .anyMatch(finding -> LeaveOut.NOT_FLUSHED.equals(finding.kind()));
        return givesUpFlush ? Optional.of("The plan leaves volumes unflushed.") : Optional.empty();
    }

    @Override
    public void answered(String runId, String choice, String person) {
        if (!choice.equals(APPROVE)) {
            return;
        }
        List<Finding> blocking = blocking(plans.find(runId).orElseThrow(() -> RequestRefused.wrong(NO_PLAN)));
        if (!blocking.isEmpty()) {
            throw RequestRefused.wrong(
                            "The plan cannot be approved while it is blocked: %s Fix that, reject this plan and start again."
                                    .formatted(Finding.sentences(blocking, NAMED)))
                    .withBrief("The plan cannot be approved while it is blocked.");
        }
        if (!isFirstOfTwo(runId)) {
            plans.approve(runId, person);
            machines.approve(runId);
        }
    }

    /** The plan then stays unapproved, and {@link RenewOldPlan} leads back to the question. */
    private boolean isFirstOfTwo(String runId) {
        return locks.findByRun(runId).map(approvers::requester).equals(Optional.of(Starter.SCHEDULE))
                && (rules.findByRun(runId).secondPerson()
                        || needsSecondPerson(runId, APPROVE).isPresent());
    }
}
