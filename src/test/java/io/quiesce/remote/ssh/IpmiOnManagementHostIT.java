package io.quiesce.remote.ssh;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Bmc.Ipmi;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.IpmiPrivilege;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshAccess;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.PowerDrivers;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.PoweredRunner;
import io.quiesce.remote.power.SimulatedIpmitool;
import io.quiesce.remote.power.SwitchResult;
import io.quiesce.remote.ssh.SshServerFixture.Server;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.support.Part;
import io.quiesce.support.SshLogins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reaches a node's BMC through the {@code ipmitool} of a management host, over a real SSH server. */
@Tag(Part.STORIES)
class IpmiOnManagementHostIT {

    private static final Target N1 = new Target("ovs", "n1");

    @TempDir
    Path dir;

    private SshServerFixture servers;
    private Server management;
    private SshCommandRunner shells;
    private SimulatedIpmitool ipmitool;

    @BeforeEach
    void aManagementHost() throws Exception {
        servers = new SshServerFixture(dir);
        management = servers.start("management");
        shells = new SshCommandRunner(servers::find, SshSettings.DEFAULTS);
        ipmitool = new SimulatedIpmitool(Files.createDirectories(management.home.resolve("bin")));
    }

    @AfterEach
    void stop() throws IOException {
        shells.close();
        servers.close();
    }

    @Test
    void readsAndSwitchesWithThePasswordOnStandardInputOnly() {
        Power power = new Power(runner("s3cret", management.port()));

        assertThat(power.read(N1)).isEqualTo(new PowerState.Off());
        assertThat(power.switchOn(N1)).isEqualTo(new SwitchResult.SwitchAccepted());
        assertThat(power.read(N1)).isEqualTo(new PowerState.On());

        assertThat(ipmitool.environment()).contains("IPMI_PASSWORD=s3cret");
        assertThat(ipmitool.calls())
                .hasSize(3)
                .startsWith("-I lanplus -H 10.1.1.1 -U adm -C 17 -E chassis power status");
        assertThat(management.received).hasSize(3).noneMatch(line -> line.contains("s3cret"));
        assertThat(management.logins).containsExactly("ops");
    }

    @Test
    void aWrongPasswordIsARefusal() {
        assertThat(new Power(runner("wr0ng", management.port())).switchOn(N1))
                .isInstanceOfSatisfying(
                        SwitchResult.SwitchRefused.class,
                        it -> assertThat(it.why())
                                .contains(
                                        "the BMC at 10.1.1.1 refused the login of 'adm' as administrator, or is unreachable"));
    }

    @Test
    void saysPlainlyThatTheProgramIsNotThere() throws IOException {
        // imitates the shell's error, because the test machine may have a real ipmitool
        Files.writeString(management.home.resolve("bin/before"), "echo 'sh: 1: ipmitool: not found' >&2; exit 127");

        assertThat(new Power(runner("s3cret", management.port())).read(N1))
                .isEqualTo(new PowerState.PowerUnknown("ipmitool is not installed on the management host 127.0.0.1"));
    }

    @Test
    void killsTheRemoteCommandAtItsDeadline() throws IOException {
        Path bin = management.home.resolve("bin");
        Files.writeString(bin.resolve("before"), "echo $$ > self; sleep 73.5");

        assertThat(runner("s3cret", management.port()).run(N1, Command.power("a", "power on", Duration.ofSeconds(5))))
                .isInstanceOf(TimedOut.class);

        long pid = Long.parseLong(Files.readString(bin.resolve("self")).strip());
        await().atMost(20, SECONDS)
                .until(() ->
                        ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty());
    }

    @Test
    void nothingIsSentToAHostWhoseKeyIsUnknown() throws Exception {
        Server stranger = servers.startUnknown("stranger");

        assertThat(runner("s3cret", stranger.port()).run(N1, Command.power("a", "power on", Duration.ofSeconds(20))))
                .isInstanceOfSatisfying(NotStarted.class, it -> {
                    assertThat(it.reason()).isEqualTo(Reason.HOST_KEY_UNKNOWN);
                    assertThat(it.why()).contains("management host (127.0.0.1:" + stranger.port() + ")");
                });
        assertThat(stranger.logins).isEmpty();
    }

    private PoweredRunner runner(String password, int port) {
        SshAccess ssh = SshLogins.withKey(
                "root", servers.identityFile(), servers.knownHosts(), Duration.ofSeconds(2), Optional.empty(), true);
        Ipmi control = new Ipmi(
                "10.1.1.1",
                "adm",
                new SecretSource.SecretVariable("BMC"),
                17,
                IpmiPrivilege.ADMINISTRATOR,
                Optional.of(new JumpHost("ops", "127.0.0.1", port)));
        Node node = new Node("n1", "127.0.0.1", 22, Set.of(), ssh, Optional.of(control));
        Inventory inventory = new Inventory(List.of(new Cluster("ovs", OpenVStorage.STACK, List.of(node), List.of())));
        return new PoweredRunner(
                shells, inventory, new PowerDrivers(Map.of("BMC", password), shells::runOn, () -> true));
    }
}
