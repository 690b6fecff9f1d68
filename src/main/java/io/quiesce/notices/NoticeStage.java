package io.quiesce.notices;

/** Whether this is the first notice about a matter, a reminder, or the all-clear. */
enum NoticeStage {
    FIRST,
    AGAIN,
    OVER
}
