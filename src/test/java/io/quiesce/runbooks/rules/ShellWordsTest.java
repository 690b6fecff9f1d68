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
                "timeout 60 systemctl stop 'postgresql@*'",
                "ceph osd set noout",
                "timeout 40 ceph --connect-timeout 10 osd unset noout",
                "runuser -u postgres -- pg_ctlcluster 15 main stop",
                "if systemctl stop ledger; then echo stopped; fi",
                "echo \"$(su - postgres -c 'pg_ctl promote')\"",
                "ssh backup docker stop db",
                "LANG=C virsh destroy vm1"
            })
    void aChangingCommandIsRecognisedAsAnAct(String line) {
        assertThat(ShellWords.findChangingProgram(line)).isPresent();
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
                "timeout 40 ceph osd ok-to-stop 1",
                "ceph osd pool get rbd size",
                "pg_ctlcluster 15 main status",
                "docker ps --filter name=stop",
                "command -v reboot",
                "kill -0 123",
                "case $1 in reboot) echo yes;; esac",
                "hagrp -state"
            })
    void aReadOnlyCommandIsNotAnAct(String line) {
        assertThat(ShellWords.findChangingProgram(line)).isEmpty();
    }
}
