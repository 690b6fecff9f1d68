package io.quiesce.automation.notifications;

/** How a notification is delivered. */
public enum NotificationChannel {
    MAIL,
    WEBHOOK
}
