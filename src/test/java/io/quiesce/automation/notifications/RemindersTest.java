package io.quiesce.automation.notifications;

import static io.quiesce.automation.notifications.SampleNotifications.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemindersTest {

    private static final Duration FIRST = Duration.ofMinutes(15);

    @ParameterizedTest
    @CsvSource({
        "PT0S, PT15M",
        "PT14M59S, PT15M",
        "PT15M, PT30M",
        "PT31M, PT1H",
        "PT8H, PT16H",
        "PT16H, PT32H",
        "PT32H, PT56H",
        "PT56H, PT80H"
    })
    void comeWhenTheQuestionIsTwiceAsOldAndAtLeastDaily(Duration age, Duration next) {
        assertThat(Reminders.next(THREE, THREE.plus(age), FIRST)).isEqualTo(THREE.plus(next));
    }

    @Test
    void reachDeputiesAtTheSecond() {
        assertThat(Reminders.reachDeputies(1)).isFalse();
        assertThat(Reminders.reachDeputies(2)).isTrue();
    }
}
