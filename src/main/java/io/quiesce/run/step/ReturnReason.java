package io.quiesce.run.step;

/** Why a step gives up without a question. Its diagram then returns the nodes to service. */
public enum ReturnReason implements FailureReason {
    /** The cluster still cannot spare nodes that the run has begun to drain. */
    NOT_SPARED;

    @Override
    public String prefix() {
        return "step";
    }
}
