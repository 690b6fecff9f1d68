package io.quiesce.automation.notifications.channels;

import io.quiesce.automation.notifications.message.Notice;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A server that accepts notifications as JSON.
 *
 * @param proxy empty if none is configured, in which case the JVM's own proxy settings apply
 */
public record Webhook(WebhookAddress address, WebhookForm form, Optional<WebhookProxy> proxy) {

    /** @throws NotDelivered if the server does not answer with success */
    void post(Notice notice, Instant now, Duration answerWithin) throws NotDelivered {
        new JsonServer(address, proxy).send("POST", "", form.body(notice, now).toString(), now, answerWithin);
    }
}
