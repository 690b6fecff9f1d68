package io.quiesce.remote.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RebootCommandsTest {

    private static boolean takesNodeDown(String line) {
        return RebootCommands.takesNodeDown(Command.change("change", line, Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reboot",
                "sync; sudo /sbin/shutdown -r +1",
                "systemctl --no-wall reboot",
                "systemd-run --on-active=2 systemctl poweroff",
                "nohup sh -c 'sleep 2; reboot' >/dev/null &",
                "test -e /run/reboot-required && reboot"
            })
    void recognisesTheUsualWaysToReboot(String line) {
        assertThat(takesNodeDown(line)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "virsh shutdown web01",
                "mysqladmin shutdown",
                "rm /run/reboot-required",
                "logger 'reboot follows'",
                "systemctl stop reboot-guard",
                "systemctl reboot-something"
            })
    void aWordAloneIsNoReboot(String line) {
        assertThat(takesNodeDown(line)).isFalse();
    }

    @Test
    void readsAScriptOfAnyLength() {
        assertThat(takesNodeDown("echo \"" + "x".repeat(100_000) + "\"; reboot"))
                .isTrue();
    }
}
