package io.quiesce.automation.notifications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/**
 * The JSON formats of webhooks. In all of them, the texts of a notification cannot inject markup, links or mentions.
 */
public enum WebhookForm {

    /** Our own, with each fact as a field. */
    PLAIN {
        @Override
        JsonNode body(Notification notification, Instant sentAt) {
            ObjectNode body = Json.object();
            body.put("kind", lower(notification.kind()));
            body.put("stage", lower(notification.stage()));
            body.put("title", NotificationText.title(notification));
            body.put("text", NotificationText.lines(notification));
            body.put("cluster", notification.cluster());
            body.put("node", notification.node());
            body.put("runbook", notification.runbook());
            body.put("run", notification.run());
            body.put("subject", notification.subject());
            body.put("what", notification.what());
            body.put("question", notification.question());
            body.put("detail", notification.detail());
            notification.mayAnswer().forEach(body.putArray("mayAnswer")::add);
            body.put("takenBy", notification.takenBy());
            body.put("startedBy", notification.startedBy());
            body.put("reason", notification.reason());
            body.put("since", notification.since().toString());
            body.put("at", notification.at().toString());
            body.put("link", notification.link());
            return body;
        }
    },

    /**
     * An incoming webhook of Slack. A {@code plain_text} is not parsed for markup. {@code &}, {@code <} and {@code >}
     * are escaped everywhere, or {@code <!channel>} would notify everybody: api.slack.com/docs/message-formatting.
     */
    SLACK {
        @Override
        JsonNode body(Notification notification, Instant sentAt) {
            ObjectNode body = Json.object();
            String link = notification.link().isEmpty()
                    ? ""
                    : "<%s|%s>".formatted(escaped(notification.link()), NotificationText.linkLabel(notification));
            // Mattermost takes this format too, but shows no blocks
            body.put("text", (escaped(NotificationText.title(notification)) + " " + link).strip());
            ArrayNode blocks = body.putArray("blocks");
            section(
                            blocks,
                            "plain_text",
                            escaped(NotificationText.title(notification) + "\n" + NotificationText.lines(notification)))
                    .put("emoji", false);
            if (!link.isEmpty()) {
                section(blocks, "mrkdwn", link);
            }
            return body;
        }

        private static ObjectNode section(ArrayNode blocks, String type, String text) {
            ObjectNode section = blocks.addObject().put("type", "section");
            // Slack refuses a longer text
            return section.putObject("text").put("type", type).put("text", NotificationText.cut(text, 3000));
        }

        private static String escaped(String text) {
            return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        }
    },

    /**
     * An adaptive card for a Microsoft Teams workflow that begins "When a Teams webhook request is received". A {@code
     * RichTextBlock} ignores Markdown, unlike a {@code TextBlock}: learn.microsoft.com, adaptive-cards, "Text
     * features".
     */
    TEAMS {
        @Override
        JsonNode body(Notification notification, Instant sentAt) {
            ObjectNode card = Json.object();
            card.put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
            card.put("type", "AdaptiveCard");
            card.put("version", "1.2");
            ArrayNode blocks = card.putArray("body");
            text(blocks, NotificationText.title(notification)).put("weight", "Bolder");
            NotificationText.facts(notification).forEach((label, fact) -> text(blocks, label + ": " + fact));
            if (!notification.link().isEmpty()) {
                card.putArray("actions")
                        .addObject()
                        .put("type", "Action.OpenUrl")
                        .put("title", NotificationText.linkLabel(notification))
                        .put("url", notification.link());
            }
            ObjectNode body = Json.object().put("type", "message");
            body.putArray("attachments")
                    .addObject()
                    .put("contentType", "application/vnd.microsoft.card.adaptive")
                    .putNull("contentUrl")
                    .set("content", card);
            return body;
        }

        private static ObjectNode text(ArrayNode blocks, String text) {
            ObjectNode block = blocks.addObject().put("type", "RichTextBlock");
            return block.putArray("inlines").addObject().put("type", "TextRun").put("text", text);
        }
    },

    /**
     * Alertmanager's {@code /api/v2/alerts}. The labels identify an alert, so the all-clear has the same labels.
     * Without {@code endsAt}, an alert would expire after minutes: prometheus.io, "Alerts API" and "Sending alerts".
     */
    ALERTMANAGER {
        @Override
        JsonNode body(Notification notification, Instant sentAt) {
            ArrayNode alerts = Json.array();
            ObjectNode alert = alerts.addObject();
            ObjectNode labels = alert.putObject("labels");
            labels.put("alertname", name(notification.kind()));
            labels.put("severity", severity(notification.kind()));
            labels.put("service", "quiesce");
            labels.put("cluster", notification.cluster());
            labels.put("subject", notification.subject());
            ObjectNode annotations = alert.putObject("annotations");
            annotations.put("summary", NotificationText.title(notification));
            annotations.put("description", NotificationText.lines(notification));
            alert.put("startsAt", notification.since().toString());
            alert.put("endsAt", end(notification, sentAt).toString());
            if (!notification.link().isEmpty()) {
                alert.put("generatorURL", notification.link());
            }
            return alerts;
        }

        private static String severity(NotificationKind kind) {
            return switch (kind) {
                case ALARM -> "critical";
                case QUESTION, STUCK -> "warning";
                case END, MESSAGE, TEST -> "info";
            };
        }

        private static String name(NotificationKind kind) {
            return switch (kind) {
                case QUESTION -> "QuiesceQuestion";
                case STUCK -> "QuiesceStuck";
                case END -> "QuiesceRunEnded";
                case ALARM -> "QuiesceAlarm";
                case MESSAGE -> "QuiesceMessage";
                case TEST -> "QuiesceTest";
            };
        }

        /** A lifetime counts from the sending, because retries may delay a notification by more than its lifetime. */
        private static Instant end(Notification notification, Instant sentAt) {
            if (notification.stage() == NotificationStage.OVER) {
                return notification.at();
            }
            Duration lifetime = switch (notification.kind()) {
                case QUESTION, STUCK -> OPEN;
                case ALARM -> ALARM_LIFETIME;
                case END, MESSAGE, TEST -> NEWS;
            };
            return sentAt.plus(lifetime);
        }
    };

    /**
     * The lifetime of the alert for a question or stuck step. Exceeds the longest pause between the reminders that
     * renew it.
     */
    private static final Duration OPEN = Duration.ofDays(2);

    /** The lifetime of an alarm's alert if nothing resolves it. No backup battery lasts longer. */
    public static final Duration ALARM_LIFETIME = Duration.ofHours(6);

    /** The lifetime of an alert that needs no answer. */
    private static final Duration NEWS = Duration.ofMinutes(15);

    abstract JsonNode body(Notification notification, Instant sentAt);

    static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
