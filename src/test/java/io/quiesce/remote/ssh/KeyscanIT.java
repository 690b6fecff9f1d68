package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Session;
import io.quiesce.support.Part;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rarer cases of {@code inventory keyscan}. {@link FirstHourIT} has the usual ones. */
@Tag(Part.SSH)
class KeyscanIT {

    @Test
    void checkSendsToKeyscanWhichAddsTheKeyOfTheManagementHost(@TempDir Path folder) throws Exception {
        try (SshServerFixture servers = new SshServerFixture(folder)) {
            SshServerFixture.Server node = servers.start("node");
            SshServerFixture.Server management = servers.startUnknown("management");
            Path ipmitool =
                    Files.createDirectory(management.home.resolve("bin")).resolve("ipmitool");
            Files.writeString(ipmitool, "#!/bin/sh\n[ \"$IPMI_PASSWORD\" = planted ] && echo Chassis Power is on\n");
            Files.setPosixFilePermissions(ipmitool, PosixFilePermissions.fromString("rwx------"));
            Files.writeString(folder.resolve("bmc"), "planted");
            String text = """
                    quiesce:
                      ssh: { identity: id, known-hosts: known_hosts }
                      clusters:
                        - name: c
                          stack: hosts
                          nodes:
                            - name: n
                              address: 127.0.0.1:%d
                              power: { ipmi: { address: 127.0.0.1, user: a, password-file: bmc, through: "m@127.0.0.1:%d" } }
                    """.formatted(node.port(), management.port());
            String inventory = "--inventory=" + Files.writeString(folder.resolve("inventory.yml"), text);

            assertThat(bmc(inventory, "remedy")).contains("inventory keyscan");
            Session scan = Session.typing("yes\n", "inventory", "keyscan", inventory);

            assertThat(scan.out()).contains("management host (127.0.0.1:%d)".formatted(management.port()));
            assertThat(scan.out()).contains("Keys added: 1. All hosts are known.");
            assertThat(management.logins).isEmpty();
            assertThat(bmc(inventory, "status")).isEqualTo("OK");
        }
    }

    @Test
    void twoMachinesUnderOneNameAreNotBothTrusted(@TempDir Path folder) throws Exception {
        try (SshServerFixture servers = new SshServerFixture(folder)) {
            Files.writeString(folder.resolve("config"), "HostKeyAlias shared\nGlobalKnownHostsFile none\n");
            String text = """
                    quiesce:
                      ssh: { config: config, identity: id, agent: false, known-hosts: known_hosts }
                      clusters:
                        - name: c
                          stack: hosts
                          nodes: [{ name: a, address: "127.0.0.1:%d" }, { name: b, address: "127.0.0.1:%d" }]
                    """.formatted(
                    servers.startUnknown("a").port(), servers.startUnknown("b").port());
            String inventory = "--inventory=" + Files.writeString(folder.resolve("inventory.yml"), text);

            Session scan = Session.typing("yes\n", "inventory", "keyscan", inventory);

            assertThat(scan.exitCode()).as(scan.out() + scan.err()).isEqualTo(1);
            assertThat(scan.out()).contains("c/b: ", "the host key differs");
            assertThat(Files.readAllLines(servers.knownHosts())).hasSize(1);
        }
    }

    private static String bmc(String inventory, String field) {
        return Session.of("check", "--connect", "--json", inventory)
                .json()
                .at("/nodes/0/bmc/" + field)
                .asText();
    }
}
