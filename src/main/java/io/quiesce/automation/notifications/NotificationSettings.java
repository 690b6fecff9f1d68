package io.quiesce.automation.notifications;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of notifications. {@link Receivers} validates them, because this constructor must not throw. Spring
 * would print the exception with the last value it read, which may be the secret address of a webhook.
 *
 * @param from the sender of mails
 * @param remindAfter the age of a question at the first reminder
 * @param answerWithin how long a server may take to answer
 * @param backOff the pauses between tries to send a message; the last pause applies to all further tries
 * @param proxy the HTTP proxy for webhooks, as {@code http://host:port}; empty if there is none
 * @param noProxy the hosts and domains whose webhooks are called directly
 * @param groups the addresses of each group, by group name
 */
@ConfigurationProperties("quiesce.notices")
record NotificationSettings(
        @DefaultValue("") String from,
        @DefaultValue("15m") Duration remindAfter,
        @DefaultValue("10s") Duration answerWithin,

        @DefaultValue({"10s", "30s", "1m", "5m", "15m", "1h"})
        List<Duration> backOff,

        @DefaultValue("") String proxy,
        @DefaultValue List<String> noProxy,
        @DefaultValue Map<String, GroupAddresses> groups) {

    public NotificationSettings {
        backOff = List.copyOf(backOff);
        noProxy = List.copyOf(noProxy);
        groups = Map.copyOf(groups);
    }

    /**
     * The addresses of one group.
     *
     * @param mail the mail addresses; empty if the group gets no mails
     * @param webhook the URL of the webhook, which is a secret; null if the group has none
     * @param webhookForm the JSON format that the webhook expects
     * @param deputy the group that is also notified when this group does not answer; null if there is none
     */
    public record GroupAddresses(
            @DefaultValue List<String> mail,
            @Nullable String webhook,
            @DefaultValue("plain") WebhookForm webhookForm,
            @Nullable String deputy) {

        public GroupAddresses {
            mail = mail.stream().filter(address -> !address.isBlank()).toList();
        }

        boolean hasWebhook() {
            return webhook != null && !webhook.isBlank();
        }

        /** Masks the secret address of the webhook. */
        @Override
        public String toString() {
            return "mail=%s, webhook=%s, deputy=%s".formatted(mail, hasWebhook() ? "****" : "none", deputy);
        }
    }

    /** Whether any group has a mail address or a webhook. */
    public boolean isOn() {
        return groups.values().stream().anyMatch(group -> !group.mail().isEmpty() || group.hasWebhook());
    }
}
