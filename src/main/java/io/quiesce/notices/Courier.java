package io.quiesce.notices;

import java.util.List;
import org.springframework.stereotype.Component;

/** Hands a notice to the mail server or to a webhook. */
@Component
final class Courier {

    private final Receivers receivers;
    private final Mails mails;
    private final NoticeSettings settings;

    Courier(Receivers receivers, Mails mails, NoticeSettings settings) {
        this.receivers = receivers;
        this.mails = mails;
        this.settings = settings;
    }

    /**
     * Sends one message now, on the caller's thread.
     *
     * @return the mail addresses in brackets, for the transcript; empty for a webhook, whose address is secret
     */
    String send(NoticeRoute route, Notice notice, String id) throws NotDelivered {
        if (route.channel() == NoticeChannel.WEBHOOK) {
            Webhook webhook =
                    receivers.webhook(route).orElseThrow(() -> new NotDelivered("no webhook is set for them any more"));
            webhook.post(webhook.form().body(notice), settings.answerWithin());
            return "";
        }
        List<String> addresses = receivers.mail(route.groups());
        List<String> refused = mails.send(notice, addresses, id);
        String taken = String.join(
                ", ", addresses.stream().filter(each -> !refused.contains(each)).toList());
        return refused.isEmpty()
                ? " (%s)".formatted(taken)
                : " (%s; the mail server refused %s)".formatted(taken, String.join(", ", refused));
    }
}
