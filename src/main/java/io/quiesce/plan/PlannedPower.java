package io.quiesce.plan;

/** Whether a node is on or off after a {@link PlannedAct}. */
public enum PlannedPower {
    ON,
    OFF
}
