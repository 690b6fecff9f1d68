package io.quiesce.openvstorage.steps;

import io.quiesce.lease.Lease;
import io.quiesce.runbooks.rules.Originals;
import io.quiesce.steps.ApprovedPlan;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Looks up the problems that existed before the shutdown. A health check leaves those alone. */
@Component
final class PriorProblems {

    private final ApprovedPlan plans;

    PriorProblems(ApprovedPlan plans) {
        this.plans = plans;
    }

    /** Returns the keys from {@link io.quiesce.openvstorage.Survey#problemKeys}; empty unless the run is a restart. */
    Set<String> of(Lease lease) {
        return Originals.isOf(lease.runbook(), OpenVStorageSupport.RESTART)
                ? Set.copyOf(
                        plans.of(lease.rootId(), SurveyedRestart.class).plan().known())
                : Set.of();
    }
}
