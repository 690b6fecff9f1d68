package io.quiesce.run.step;

/** Why a node is missing from a part of a run. A skip may also name a volume or an application. */
public enum Absence {
    /** Left out before the plan was made, by a person or by the {@code go-on} policy. */
    LEFT_OUT,
    /** It died after the approval of a shutdown on battery, and the {@code go-on} policy has left it out. */
    LOST,
    /** The plan of a shutdown on battery leaves its power on. */
    KEPT_ON,
    /** A status run found it silent, or it was skipped at the power-on of a run that shuts nothing down afterwards. */
    NOT_UP,
    SKIPPED_AT_POWER_ON,
    SKIPPED_AT_APPLICATION_START,
    SKIPPED_AT_APPLICATION_STOP,
    SKIPPED_AT_REBOOT,
    /** Skipped at one of the shared steps that shut hosts down. */
    SKIPPED_AT_SHUTDOWN,
    SKIPPED_AT_GUEST_STOP,
    SKIPPED_AT_FLUSH,
    SKIPPED_AT_SNAPSHOT_DELETION,
    /** Skipped at a stack's own power-off, so it stays on. */
    SKIPPED_AT_POWER_OFF,
    /** Skipped after a stack's own power-off, because it did not go down. */
    SKIPPED_AFTER_POWER_OFF,
    SKIPPED_ELSEWHERE
}
