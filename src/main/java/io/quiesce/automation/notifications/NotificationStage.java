package io.quiesce.automation.notifications;

/** Whether this is the first notification of a thread, a reminder, or the all-clear. */
public enum NotificationStage {
    FIRST,
    AGAIN,
    OVER
}
