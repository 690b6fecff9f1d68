package io.quiesce.core.facts;

/** Whether a node is on or off after a {@link PlannedAction}. */
public enum PlannedPower {
    ON,
    OFF
}
