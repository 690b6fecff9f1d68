package io.quiesce.stacks.openvstorage.health;

/** How serious a problem is. The constants are declared from most to least severe. */
public enum ProblemSeverity {
    /** The subject does not work. */
    FAULT,
    /** The check could not tell whether the subject works. This never counts as healthy. */
    UNKNOWN,
    /** Good to know; the environment is healthy all the same. */
    NOTICE
}
