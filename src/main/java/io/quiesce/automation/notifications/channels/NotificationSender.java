package io.quiesce.automation.notifications.channels;

import io.quiesce.automation.notifications.message.Notice;
import io.quiesce.automation.notifications.message.NoticeChannel;
import io.quiesce.automation.notifications.message.NoticeRoute;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Component;

/** Hands a notification to the mail server or to a webhook. */
@Component
public final class NotificationSender {

    private final Receivers receivers;
    private final Mails mails;
    private final NoticeSettings settings;
    private final Clock clock;

    public NotificationSender(Receivers receivers, Mails mails, NoticeSettings settings, Clock clock) {
        this.receivers = receivers;
        this.mails = mails;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Sends one message now, on the caller's thread.
     *
     * @param onlyTo limits a mail to these addresses; empty for all addresses of the route
     */
    public Receipt send(NoticeRoute route, Notice notice, String id, List<String> onlyTo) throws NotDelivered {
        if (route.channel() == NoticeChannel.MAIL) {
            return mails.send(notice, onlyTo.isEmpty() ? receivers.mail(route.groups()) : onlyTo, id);
        }
        receivers
                .webhook(route)
                .orElseThrow(() -> new NotDelivered("the webhook is no longer configured"))
                .post(notice, Instant.now(clock), settings.answerWithin());
        return Receipt.OF_WEBHOOK;
    }
}
