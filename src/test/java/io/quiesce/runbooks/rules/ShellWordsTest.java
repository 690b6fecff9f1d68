package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "poweroff",
                "uptime\nreboot",
                "systemctl \\\n stop ovs-workers",
                "sudo -n reboot",
                "sudo -n -u root env -i reboot",
                "/sbin/shutdown -h now",
                "df -P / && sudo reboot",
                "uptime; systemctl stop ovs-workers",
                "sh -c 'rm -rf /tmp/x'",
                "LANG=C virsh destroy vm1"
            })
    void aChangingCommandIsRecognisedAsAnAct(String line) {
        assertThat(ShellWords.act(line)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "df -P /",
                "grep shutdown /var/log/messages",
                "last -x | grep 'reboot; poweroff'",
                "systemctl status ovs-workers",
                "virsh list --all",
                "echo rm",
                "last \\\n reboot",
                "echo 'a\nreboot'",
                "cat <<END\nreboot\nEND",
                "sudo -n -l reboot",
                "sudo -u halt id",
                "hagrp -state"
            })
    void aReadOnlyCommandIsNotAnAct(String line) {
        assertThat(ShellWords.act(line)).isEmpty();
    }
}
