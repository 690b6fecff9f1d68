package io.quiesce.automation.notifications;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Component;

/** Hands a notification to the mail server or to a webhook. */
@Component
record NotificationSender(Receivers receivers, Mails mails, NotificationSettings settings, Clock clock) {

    /**
     * Sends one message now, on the caller's thread.
     *
     * @param onlyTo limits a mail to these addresses; empty for all addresses of the route
     */
    public Receipt send(NotificationRoute route, Notification notification, String id, List<String> onlyTo)
            throws DeliveryFailedException {
        if (route.channel() == NotificationChannel.MAIL) {
            return mails.send(notification, onlyTo.isEmpty() ? receivers.mail(route.groups()) : onlyTo, id);
        }
        receivers
                .webhook(route)
                .orElseThrow(() -> new DeliveryFailedException("the webhook is no longer configured"))
                .post(notification, Instant.now(clock), settings.answerWithin());
        return Receipt.OF_WEBHOOK;
    }
}
