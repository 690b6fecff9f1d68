package io.quiesce.core.facts;

import java.util.List;

/** The result of the pre-flight checks, stored as the plan of a run. Each implementing record is a stored format. */
public interface PreflightResult extends StackPlan {

    /** Returns the findings that a person should read before approving. */
    List<Finding> findings();

    /** Whether a node that the run has not left out is in a step's scope. A scope that the plan does not know is empty. */
    default boolean isInScope(NodeScope scope, String node) {
        return scope == NodeScope.CLUSTER;
    }

    /** Whether this plan differs from an earlier one only in consequences of what Quiesce has done since. */
    default boolean isCoveredByApprovalOf(PreflightResult earlier) {
        return false;
    }

    /** A result that delegates to the plan of its stack. */
    interface WithPlan extends PreflightResult {

        StackPlan plan();

        @Override
        default String cluster() {
            return plan().cluster();
        }

        @Override
        default String hash() {
            return plan().hash();
        }

        @Override
        default List<PlannedAction> actions() {
            return plan().actions();
        }
    }
}
