package io.quiesce.automation.notifications.message;

public enum NoticeChannel {
    MAIL,
    WEBHOOK
}
