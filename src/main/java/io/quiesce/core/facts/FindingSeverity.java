package io.quiesce.core.facts;

/** The effect of a finding on the run, the most severe first. */
public enum FindingSeverity {
    /** The run does not start. */
    BLOCKS,
    /** The run starts only if a person accepts it. */
    NEEDS_CONSENT,
    /** Good to know. */
    INFORMS
}
