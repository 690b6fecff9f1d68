package io.quiesce.automation.notifications.message;

/** Whether this is the first notice about a matter, a reminder, or the all-clear. */
public enum NoticeStage {
    FIRST,
    AGAIN,
    OVER
}
