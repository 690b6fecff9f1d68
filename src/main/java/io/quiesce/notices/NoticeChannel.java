package io.quiesce.notices;

enum NoticeChannel {
    MAIL,
    WEBHOOK
}
