package io.quiesce.core.basics;

/**
 * The pseudo-users that are recorded when no person started a run, and the pseudo-groups that Quiesce acts in. Each
 * name contains a space, so it cannot collide with a real login or group.
 */
public final class Starter {

    /** A timer start event of a diagram. */
    public static final String TIMER = "a timer";

    /** A schedule in the inventory. */
    public static final String SCHEDULE = "the schedule";

    /** Quiesce on its own initiative, such as for the status run that follows each run. */
    public static final String QUIESCE = "Quiesce itself";

    /** Ends the runs that cannot go on under this release. */
    public static final String UPGRADE = "the upgrade";

    /** The group in which Quiesce acts for a reported power failure. */
    public static final String POWER_FAILURE = "a power failure";

    /** Accompanies {@link #POWER_FAILURE} if two people have approved the shutdown in advance. */
    public static final String IN_ADVANCE = "an approval in advance";

    /** The group in which Quiesce starts a plan-only run for an editor. */
    public static final String EDITOR_PLAN = "an editor's plan";

    private Starter() {}

    public static boolean isAutomatic(String name) {
        return name.equals(TIMER) || name.equals(SCHEDULE) || name.equals(QUIESCE);
    }
}
