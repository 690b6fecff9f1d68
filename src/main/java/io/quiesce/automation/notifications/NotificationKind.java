package io.quiesce.automation.notifications;

/** What a notification is about. */
public enum NotificationKind {
    /** A question that waits for a person. */
    QUESTION,
    /** A step or a clean-up broke, and continues only with a person's help. */
    STUCK,
    /** A run is over. */
    END,
    /** Urgent news that goes to every group. */
    ALARM,
    /** Information from a runbook that needs no answer. */
    MESSAGE,
    /** An administrator wants to know whether notifications arrive. */
    TEST
}
