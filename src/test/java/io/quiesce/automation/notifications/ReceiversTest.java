package io.quiesce.automation.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Tests how settings define the receivers of notifications, and how bad settings are reported. */
public class ReceiversTest {

    private static final String SECRET = "https://hooks.example.org/T0PS3CRET";

    public static NotificationSettings settings(Map<String, String> values) {
        return new Binder(new MapConfigurationPropertySource(values))
                .bindOrCreate("quiesce.notices", NotificationSettings.class);
    }

    public static Receivers receivers(Map<String, String> values) {
        return new Receivers(settings(values), "mail.example.org");
    }

    @Test
    void nobodyIsToldByDefault() {
        assertThat(settings(Map.of()).isOn()).isFalse();
        assertThatCode(() -> new Receivers(settings(Map.of()), "")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "proxy:3128",
                "http://proxy",
                "https://proxy:3128",
                "http://proxy:99999",
                "http://me:hunter2@proxy:3128"
            })
    void refusesAProxyThatItCannotUseWithoutShowingIt(String proxy) {
        assertThatCode(() -> receivers(Map.of("quiesce.notices.proxy", proxy)))
                .isInstanceOf(NotificationSettingsException.class)
                .hasMessageContaining("quiesce.notices.proxy is invalid")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void theGroupsOfAClusterReplaceTheRolesOnlyIfOneOfThemHasAnAddress() {
        Receivers receivers = receivers(Map.of("quiesce.notices.groups.storage.webhook", SECRET));
        List<String> roles = List.of("operator");

        assertThat(receivers.toAsk(List.of(), roles)).containsExactly("operator");
        assertThat(receivers.toAsk(List.of("night", "storage"), roles)).containsExactly("night", "storage");
        assertThat(receivers.toAsk(List.of("night"), roles)).containsExactly("night", "operator");
    }

    @Test
    void groupsThatShareAWebhookAreCalledOnce() {
        Receivers receivers = receivers(Map.of(
                "quiesce.notices.from", "quiesce@example.org",
                "quiesce.notices.groups.operator.webhook", SECRET,
                "quiesce.notices.groups.operator.mail", "olga@example.org,omar@example.org",
                "quiesce.notices.groups.approver.webhook", SECRET,
                "quiesce.notices.groups.approver.mail", "omar@example.org",
                "quiesce.notices.groups.managers.webhook", "https://other.example.org/"));

        assertThat(receivers.routes(List.of("operator", "approver", "managers", "unknown")))
                .containsExactly(
                        new NotificationRoute(NotificationChannel.MAIL, List.of("approver", "operator")),
                        new NotificationRoute(NotificationChannel.WEBHOOK, List.of("approver", "operator")),
                        new NotificationRoute(NotificationChannel.WEBHOOK, List.of("managers")));
        assertThat(receivers.mail(List.of("approver", "operator")))
                .containsExactly("omar@example.org", "olga@example.org");
    }

    @Test
    void knowsTheDeputies() {
        Receivers receivers = receivers(Map.of(
                "quiesce.notices.groups.operator.webhook", SECRET,
                "quiesce.notices.groups.operator.deputy", "managers",
                "quiesce.notices.groups.managers.webhook", SECRET));

        assertThat(receivers.deputies(Set.of("operator", "approver"))).containsExactly("managers");
    }

    @Test
    void listsAllFaultsAtOnceAndShowsNoWebhook() {
        NotificationSettings wrong = settings(Map.of(
                "quiesce.notices.remind-after", "0s",
                "quiesce.notices.groups.operator.mail", "olga",
                "quiesce.notices.groups.operator.webhook", "hooks.example.org/T0PS3CRET",
                "quiesce.notices.groups.operator.deputy", "nobody"));

        assertThatThrownBy(() -> new Receivers(wrong, ""))
                .isInstanceOf(NotificationSettingsException.class)
                .hasMessageContaining("quiesce.notices.remind-after is PT0S, expected more than 0")
                .hasMessageContaining("spring.mail.host is not set")
                .hasMessageContaining("quiesce.notices.from is ''")
                .hasMessageContaining("quiesce.notices.groups.operator.mail has 'olga'")
                .hasMessageContaining("quiesce.notices.groups.operator.webhook is not a URL")
                .hasMessageContaining("quiesce.notices.groups.operator.deputy is 'nobody'")
                .hasMessageNotContaining("T0PS3CRET");
        assertThat(wrong.toString()).doesNotContain("T0PS3CRET");
    }

    @Test
    void theLinkToARunBeginsWithTheAddressOfQuiesce() {
        assertThat(new HomeAddress("https://quiesce.example.org/q/").runUrl("r1"))
                .isEqualTo("https://quiesce.example.org/q/runs/r1");
    }

    @Test
    void withoutAnAddressOfQuiesceARunHasNoLink() {
        assertThat(new HomeAddress("").runUrl("r1")).isEmpty();
    }

    @Test
    void refusesAnAddressOfQuiesceThatIsNoWebAddress() {
        assertThatThrownBy(() -> new HomeAddress("quiesce.example.org"))
                .hasMessage("quiesce.address is 'quiesce.example.org', expected an address such as"
                        + " https://quiesce.example.org");
    }
}
