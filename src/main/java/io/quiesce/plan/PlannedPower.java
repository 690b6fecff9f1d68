package io.quiesce.plan;

/** Whether a node is on or off. */
public enum PlannedPower {
    ON,
    OFF
}
