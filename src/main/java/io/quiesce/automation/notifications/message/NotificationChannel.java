package io.quiesce.automation.notifications.message;

/** How a notification is delivered. */
public enum NotificationChannel {
    MAIL,
    WEBHOOK
}
