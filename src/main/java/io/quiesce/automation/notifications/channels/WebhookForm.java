package io.quiesce.automation.notifications.channels;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.automation.notifications.message.Notice;
import io.quiesce.automation.notifications.message.NoticeKind;
import io.quiesce.automation.notifications.message.NoticeStage;
import io.quiesce.automation.notifications.message.Wording;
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
        JsonNode body(Notice notice, Instant sentAt) {
            ObjectNode body = Json.object();
            body.put("kind", lower(notice.kind()));
            body.put("stage", lower(notice.stage()));
            body.put("title", Wording.title(notice));
            body.put("text", Wording.lines(notice));
            body.put("cluster", notice.cluster());
            body.put("node", notice.node());
            body.put("runbook", notice.runbook());
            body.put("run", notice.run());
            body.put("subject", notice.subject());
            body.put("what", notice.what());
            body.put("question", notice.question());
            body.put("detail", notice.detail());
            notice.mayAnswer().forEach(body.putArray("mayAnswer")::add);
            body.put("takenBy", notice.takenBy());
            body.put("startedBy", notice.startedBy());
            body.put("reason", notice.reason());
            body.put("since", notice.since().toString());
            body.put("at", notice.at().toString());
            body.put("link", notice.link());
            return body;
        }
    },

    /**
     * An incoming webhook of Slack. A {@code plain_text} is not parsed for markup. {@code &}, {@code <} and {@code >}
     * are escaped everywhere, or {@code <!channel>} would notify everybody: api.slack.com/docs/message-formatting.
     */
    SLACK {
        @Override
        JsonNode body(Notice notice, Instant sentAt) {
            ObjectNode body = Json.object();
            body.put("text", escaped(Wording.title(notice)));
            ArrayNode blocks = body.putArray("blocks");
            section(blocks, "plain_text", escaped(Wording.title(notice) + "\n" + Wording.lines(notice)))
                    .put("emoji", false);
            if (!notice.link().isEmpty()) {
                section(blocks, "mrkdwn", "<%s|%s>".formatted(escaped(notice.link()), Wording.invitation(notice)));
            }
            return body;
        }

        private static ObjectNode section(ArrayNode blocks, String type, String text) {
            ObjectNode section = blocks.addObject().put("type", "section");
            // Slack refuses a longer text
            return section.putObject("text").put("type", type).put("text", Wording.cut(text, 3000));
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
        JsonNode body(Notice notice, Instant sentAt) {
            ObjectNode card = Json.object();
            card.put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
            card.put("type", "AdaptiveCard");
            card.put("version", "1.2");
            ArrayNode blocks = card.putArray("body");
            text(blocks, Wording.title(notice)).put("weight", "Bolder");
            Wording.facts(notice).forEach((label, fact) -> text(blocks, label + ": " + fact));
            if (!notice.link().isEmpty()) {
                card.putArray("actions")
                        .addObject()
                        .put("type", "Action.OpenUrl")
                        .put("title", Wording.invitation(notice))
                        .put("url", notice.link());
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
        JsonNode body(Notice notice, Instant sentAt) {
            ArrayNode alerts = Json.array();
            ObjectNode alert = alerts.addObject();
            ObjectNode labels = alert.putObject("labels");
            labels.put("alertname", name(notice.kind()));
            labels.put("severity", severity(notice.kind()));
            labels.put("service", "quiesce");
            labels.put("cluster", notice.cluster());
            labels.put("subject", notice.subject());
            ObjectNode annotations = alert.putObject("annotations");
            annotations.put("summary", Wording.title(notice));
            annotations.put("description", Wording.lines(notice));
            alert.put("startsAt", notice.since().toString());
            alert.put("endsAt", end(notice, sentAt).toString());
            if (!notice.link().isEmpty()) {
                alert.put("generatorURL", notice.link());
            }
            return alerts;
        }

        private static String severity(NoticeKind kind) {
            return switch (kind) {
                case ALARM -> "critical";
                case QUESTION, STUCK -> "warning";
                case END, MESSAGE, TEST -> "info";
            };
        }

        private static String name(NoticeKind kind) {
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
        private static Instant end(Notice notice, Instant sentAt) {
            if (notice.stage() == NoticeStage.OVER) {
                return notice.at();
            }
            Duration lifetime =
                    switch (notice.kind()) {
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

    abstract JsonNode body(Notice notice, Instant sentAt);

    static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
