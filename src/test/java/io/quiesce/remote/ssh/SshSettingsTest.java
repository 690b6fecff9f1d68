package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quiesce.remote.ssh.SshSettings.PhaseTimeouts;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SshSettingsTest {

    private static SshSettings settings(Duration login, Duration keepAliveInterval, int keepAliveCount) {
        SshSettings defaults = SshSettings.DEFAULTS;
        return new SshSettings(
                defaults.outputCapBytes(),
                defaults.connectsAtOnce(),
                defaults.idleClose(),
                new PhaseTimeouts(PhaseTimeouts.BANNER, PhaseTimeouts.KEY_EXCHANGE, login, PhaseTimeouts.REPLY),
                keepAliveInterval,
                keepAliveCount);
    }

    @Test
    void aPeerIsMissedOneIntervalAfterTheLastKeepAlive() {
        assertThat(SshSettings.DEFAULTS.keepAliveTimeout()).isEqualTo(Duration.ofSeconds(25));
        assertThat(settings(Duration.ofSeconds(15), Duration.ofSeconds(2), 3).keepAliveTimeout())
                .isEqualTo(Duration.ofSeconds(8));
    }

    @Test
    void refusesTimeoutsThatMissADeadPeerForOverThirtySeconds() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings(Duration.ofSeconds(15), Duration.ofSeconds(10), 3))
                .withMessageContaining("on an open connection")
                .withMessageContaining("PT40S")
                .withMessageContaining("PT30S");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> settings(Duration.ofSeconds(21), Duration.ofSeconds(5), 4))
                .withMessageContaining("before the command")
                .withMessageContaining("PT31S");
    }
}
