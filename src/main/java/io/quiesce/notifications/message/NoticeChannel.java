package io.quiesce.notifications.message;

public enum NoticeChannel {
    MAIL,
    WEBHOOK
}
