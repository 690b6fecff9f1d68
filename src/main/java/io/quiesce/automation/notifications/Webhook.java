package io.quiesce.automation.notifications;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A server that accepts notifications as JSON.
 *
 * @param proxy empty if none is configured, in which case the JVM's own proxy settings apply
 */
record Webhook(WebhookAddress address, WebhookForm form, Optional<WebhookProxy> proxy) {

    /** @throws DeliveryFailedException if the server does not answer with success */
    void post(Notification notification, Instant now, Duration timeout) throws DeliveryFailedException {
        new JsonServer(address, proxy)
                .send("POST", "", form.body(notification, now).toString(), now, timeout);
    }
}
