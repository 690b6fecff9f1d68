package io.quiesce.steps.planning;

import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.lease.CheckResults;
import io.quiesce.run.lease.Plans;
import io.quiesce.run.lease.StoredPlan;
import io.quiesce.runbooks.approval.PlanCompletion;
import io.quiesce.runbooks.approval.StoredView;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Makes the results of a run's checks a part of its plan, in any stack. The fingerprint covers them. Thread-safe. */
@Component
final class PlanChecks implements PlanCompletion {

    private final Plans plans;
    private final CheckResults results;

    PlanChecks(Plans plans, CheckResults results) {
        this.plans = plans;
        this.results = results;
    }

    @Override
    public Optional<StoredView> complete(String runId) {
        List<RecordedCheck> checks = results.recorded(runId);
        return checks.isEmpty()
                ? Optional.empty()
                : plans.of(runId).filter(plan -> plan.approvedBy() == null).map(plan -> add(checks, plan));
    }

    private StoredView add(List<RecordedCheck> checks, StoredPlan plan) {
        String withoutChecks = PlanBody.hashWithoutChecks(plan.body()).orElse(plan.hash());
        String body = PlanBody.withChecks(plan.body(), checks, withoutChecks);
        String hash = PlanBody.coveringChecks(withoutChecks, body);
        StoredView view = StoredView.in(body).orElseThrow().withChecks(checks, hash);
        plans.amend(plan.runId(), hash, view.addedTo(body));
        return view;
    }
}
