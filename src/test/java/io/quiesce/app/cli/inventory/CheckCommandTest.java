package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Session;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckCommandTest {

    private static final String INVENTORY = """
            quiesce:
              clusters:
                - name: web
                  stack: hosts
                  nodes:
                    - { name: web-1, address: 127.0.0.1, port: 1 }
            """;

    @TempDir
    private Path folder;

    @Test
    void needsNoKeyAndRunsNoSecretCommandWithoutConnect() throws IOException {
        Path ran = folder.resolve("ran");
        Session check = check("""
                quiesce:
                  ssh: { identity: absent, known-hosts: absent, passphrase-command: touch %1$s }
                  clusters:
                    - name: web
                      stack: hosts
                      secrets: { DB: { command: touch %1$s }, API: { env: ABSENT } }
                      nodes:
                        - name: web-1
                          address: 127.0.0.1
                          power: { ipmi: { address: 127.0.0.1, user: a, password-file: absent } }
                """.formatted(ran));

        assertThat(check.exitCode()).as(check.out()).isZero();
        assertThat(check.out()).endsWith("is valid: 1 cluster, 1 node.\n");
        assertThat(ran).doesNotExist();
    }

    @Test
    void printsTheNextThreeDatesOfAWindow() throws IOException {
        Session check = check(
                INVENTORY
                        + "      schedule: { windows: [{ runbook: hosts-rolling-reboot, cron: '0 2 * * TUE#2', lasts: 4h }] }\n");

        assertThat(check.out())
                .containsPattern("hosts-rolling-reboot on web: (Tue \\d{4}-\\d\\d-(08|09|1[0-4]) 02:00(, |\n)){3}");
    }

    @Test
    void listsEachFaultWithItsLine() throws IOException {
        Session check = check(INVENTORY.replace("port: 1", "port: 0").replace("stack", "stak"), "--json");

        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.json().path("ok").asBoolean()).isFalse();
        assertThat(check.json().path("faults").findValues("line"))
                .extracting(JsonNode::asInt)
                .contains(4, 6);
    }

    @Test
    void warnsOfAStackWithoutRunbook() throws IOException {
        Session check = check(INVENTORY.replace("hosts", "linux"));

        assertThat(check.exitCode()).isZero();
        assertThat(check.out()).contains("Warning", "'linux'", "ceph, hosts, open-vstorage, pacemaker, patroni, vxvm");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ceph | mons, osds | No node of the cluster web has the role mon",
                "ceph | mon | No node of the cluster web has the role osd",
                "ceph | mon, osd, mgrs | 'mgrs', which its runbooks ignore. Did you mean mgr?",
                "patroni | etcd_only | Did you mean etcd-only?",
                "patroni | etcd-only | no Patroni member",
                "ceph | mon, osd, rack-1 | is valid: 1 cluster, 1 node.",
                "hosts | members | is valid: 1 cluster, 1 node."
            })
    void warnsOfRolesThatCannotWorkButPasses(String stack, String roles, String expected) throws IOException {
        Session check = check(INVENTORY.replace("hosts", stack).replace("port: 1", "roles: [%s]".formatted(roles)));

        assertThat(check.exitCode()).isZero();
        assertThat(check.out()).contains(expected);
        assertThat(check.out().contains("Warning")).isEqualTo(!expected.startsWith("is valid"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsWhatWindowsEditorsSave(String charset) throws IOException {
        Session plain = check(INVENTORY);
        Files.writeString(file(), "\uFEFF" + INVENTORY.replace("\n", "\r\n"), Charset.forName(charset));

        assertThat(Session.of("check", "--inventory=" + file())).isEqualTo(plain);
    }

    @Test
    void namesATabAndAMissingFile() throws IOException {
        assertThat(Session.of("check", "--inventory=" + file()).out()).contains("no such file");
        Session tab = check(INVENTORY.replace("  clusters", "\tclusters"));

        assertThat(tab.exitCode()).isEqualTo(1);
        assertThat(tab.out()).contains("line 2").containsIgnoringCase("tab");
    }

    @Test
    void refusesAnUnknownClusterBeforeItConnects() throws IOException {
        Session check = check(INVENTORY, "--connect", "--cluster=wbe");

        assertThat(check.exitCode()).isEqualTo(2);
        assertThat(check.err()).contains("Did you mean web?");
    }

    private Path file() {
        return folder.resolve("inventory.yml");
    }

    private Session check(String text, String... options) throws IOException {
        Files.writeString(file(), text);
        return Session.of(Stream.concat(Stream.of("check", "--inventory=" + file()), Stream.of(options))
                .toArray(String[]::new));
    }
}
