package io.quiesce.steps.planning;

import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.plan.PlanCompletion;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.plan.StoredView;
import io.quiesce.run.step.PlanTypes;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Makes the results of a run's checks a part of its plan, in any stack. The fingerprint covers them. Thread-safe. */
@Component
record PlanChecks(Plans plans, PlanTypes types, Memos memos) implements PlanCompletion {

    @Override
    public Optional<StoredView> complete(String runId) {
        List<RecordedCheck> checks = memos.forRun(runId).checks().all();
        return checks.isEmpty()
                ? Optional.empty()
                : plans.find(runId).filter(plan -> plan.approvedBy() == null).map(plan -> add(checks, plan));
    }

    private StoredView add(List<RecordedCheck> checks, StoredPlan plan) {
        PlanDocument document = plan.document()
                .withChecks(checks)
                .withFingerprint(types.typeOf(plan).orElseThrow());
        StoredView view = document.view().orElseThrow();
        plans.amend(plan.runId(), view.hash(), document.text());
        return view;
    }
}
