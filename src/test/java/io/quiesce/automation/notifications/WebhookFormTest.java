package io.quiesce.automation.notifications;

import static io.quiesce.automation.notifications.SampleNotifications.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the body for each kind of receiver. A user's text must never act as markup or as a mention. */
class WebhookFormTest {

    private static final Notification NASTY = SampleNotifications.of(
            NotificationKind.QUESTION, NotificationStage.FIRST, "Ask <!channel> & @channel **now**");

    @Test
    void plainJsonHasEachFactAsAField() {
        JsonNode body = WebhookForm.PLAIN.body(SampleNotifications.question(), THREE);

        assertThat(body.get("kind").asText()).isEqualTo("question");
        assertThat(body.get("stage").asText()).isEqualTo("first");
        assertThat(body.get("since").asText()).isEqualTo("2026-03-01T03:00:00Z");
        assertThat(body.get("mayAnswer")).hasSize(2);
        assertThat(body.get("link").asText()).contains("task=t1");
    }

    @Test
    void slackCallsNobodyWhomATextNames() {
        JsonNode body = WebhookForm.SLACK.body(NASTY, THREE);

        assertThat(body.get("text").asText()).contains("Ask &lt;!channel&gt; &amp; @channel **now**");
        assertThat(body.at("/blocks/0/text/type").asText()).isEqualTo("plain_text");
        assertThat(body.at("/blocks/0/text/text").asText())
                .contains("&lt;!channel&gt;")
                .doesNotContain("<");
    }

    @Test
    void slackGetsALinkToTheQuestion() {
        assertThat(WebhookForm.SLACK
                        .body(NASTY, THREE)
                        .at("/blocks/1/text/text")
                        .asText())
                .isEqualTo("<https://quiesce.example.org/?a=1&amp;task=t1|Answer here>");
        assertThat(WebhookForm.SLACK.body(NASTY, THREE).get("text").asText()).endsWith("task=t1|Answer here>");
    }

    @Test
    void teamsShowsTextsInBlocksThatKnowNoMarkdown() {
        JsonNode attachment = WebhookForm.TEAMS.body(NASTY, THREE).at("/attachments/0");

        assertThat(attachment.get("contentType").asText()).isEqualTo("application/vnd.microsoft.card.adaptive");
        JsonNode card = attachment.get("content");
        assertThat(card.get("body"))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(block.get("type").asText()).isEqualTo("RichTextBlock"));
        assertThat(card.at("/body/0/inlines/0/text").asText()).contains("Ask <!channel> & @channel **now**");
        assertThat(card.at("/actions/0/url").asText()).contains("task=t1");
    }

    @Test
    void alertmanagerTakesTheSameAlertAsOverByItsLabels() {
        JsonNode open = WebhookForm.ALERTMANAGER.body(NASTY, THREE).get(0);
        Instant later = THREE.plusSeconds(600);
        JsonNode over = WebhookForm.ALERTMANAGER
                .body(NASTY.allClear("jane answered: approve", later), later)
                .get(0);

        assertThat(over.get("labels")).isEqualTo(open.get("labels"));
        assertThat(open.at("/labels/alertname").asText()).isEqualTo("QuiesceQuestion");
        assertThat(open.get("startsAt").asText()).isEqualTo("2026-03-01T03:00:00Z");
        assertThat(Instant.parse(open.get("endsAt").asText())).isAfter(later);
        assertThat(over.get("endsAt").asText()).isEqualTo("2026-03-01T03:10:00Z");
    }

    @ParameterizedTest
    @EnumSource(NotificationKind.class)
    void aLateNoticeDoesNotReachAlertmanagerExpired(NotificationKind kind) {
        Instant sentAt = THREE.plus(Duration.ofDays(3));

        JsonNode alert = WebhookForm.ALERTMANAGER
                .body(SampleNotifications.of(kind, NotificationStage.FIRST, "Late"), sentAt)
                .get(0);

        assertThat(Instant.parse(alert.get("endsAt").asText())).isAfterOrEqualTo(sentAt.plus(Duration.ofMinutes(15)));
    }

    @Test
    void withoutTheAddressOfQuiesceThereAreNoLinks() {
        Notification bare = new Notification(
                NotificationKind.END,
                NotificationStage.FIRST,
                "r1",
                "r1",
                "c",
                "",
                "R",
                "Off",
                "",
                "",
                List.of(),
                "",
                THREE,
                THREE,
                "",
                "",
                "");

        assertThat(WebhookForm.SLACK.body(bare, THREE).get("blocks")).hasSize(1);
        assertThat(WebhookForm.TEAMS
                        .body(bare, THREE)
                        .at("/attachments/0/content")
                        .has("actions"))
                .isFalse();
        assertThat(WebhookForm.ALERTMANAGER.body(bare, THREE).get(0).has("generatorURL"))
                .isFalse();
    }
}
