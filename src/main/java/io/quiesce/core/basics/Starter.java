package io.quiesce.core.basics;

/** The names that are recorded where no person started a run. No login can have a space. */
public final class Starter {

    /** A timer start event of a diagram. */
    public static final String TIMER = "a timer";

    /** A schedule in the inventory. */
    public static final String SCHEDULE = "the schedule";

    /** Starts the status run that follows a run. */
    public static final String QUIESCE = "Quiesce itself";

    /** The group in which Quiesce acts for a reported power failure. No real group can have a space either. */
    public static final String POWER_FAILURE = "a power failure";

    /** A further group for that, if two people have approved the shutdown in advance. */
    public static final String IN_ADVANCE = "an approval in advance";

    /** The group in which Quiesce starts a plan-only run for an editor. */
    public static final String EDITOR_PLAN = "an editor's plan";

    private Starter() {}

    public static boolean isAutomatic(String name) {
        return name.equals(TIMER) || name.equals(SCHEDULE) || name.equals(QUIESCE);
    }
}
