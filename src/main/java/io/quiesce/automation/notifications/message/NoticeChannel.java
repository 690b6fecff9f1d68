package io.quiesce.automation.notifications.message;

/** How a notification is delivered. */
public enum NoticeChannel {
    MAIL,
    WEBHOOK
}
