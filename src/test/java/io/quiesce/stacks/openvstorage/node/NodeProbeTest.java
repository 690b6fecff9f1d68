package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.Fixtures.answerOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.openvstorage.ScriptedRunner;
import io.quiesce.stacks.openvstorage.node.NodeFacts.Init;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProbeTest {

    private static final Target M1 = new Target("ovs", "m1");
    private static final String INITCTL = """
            tty1 start/running, process 900
            ovs-workers start/running, process 16308
            ovs-watcher-framework start/pre-start, process 1014
            \tpre-stop process 12
            ovs-arakoon-ovsdb start/running, process 19901
            ovs-volumedriver_vp1 stop/waiting
            ovs-dtl (vp1) start/running, process 77
            ovs-vswitchd start/running, process 1389
            """;

    @TempDir
    Path directory;

    private SimulatedHost host;

    @BeforeEach
    void aMasterOfTheOldEra() {
        host = Fixtures.oldMaster(directory, "3K6zCllKaoL5gXUY")
                .file("/initctl", INITCTL)
                .program("initctl", "cat /initctl");
    }

    private NodeFacts look() {
        return look(Clock.systemUTC());
    }

    private NodeFacts look(Clock clock) {
        return answerOf(new NodeProbe(host, clock).read(M1));
    }

    @Test
    void readsAMasterThatRunsUpstartAndFiles() {
        NodeFacts facts = look();

        assertThat(facts.machineId()).contains("3K6zCllKaoL5gXUY");
        assertThat(facts.osId()).isEmpty();
        assertThat(facts.hostname()).isEqualTo("m1");
        assertThat(facts.init()).isEqualTo(Init.UPSTART);
        assertThat(facts.era()).isEqualTo(ReleaseEra.CONFIG_FILES);
        assertThat(facts.role()).contains(OpenVStorage.MASTER);
        assertThat(facts.roleSource()).isEqualTo("ovs.json");
        assertThat(facts.skew()).contains(Duration.ZERO);
        assertThat(facts.rootFreePercent()).contains(12);
        assertThat(facts.up()).contains(Duration.ofHours(1));
    }

    @Test
    void readsUnitsOfUpstartWithoutThoseOfOpenVSwitch() {
        assertThat(look().services())
                .containsExactly(
                        new ServiceUnit("ovs-workers", "start/running", 16308),
                        new ServiceUnit("ovs-watcher-framework", "start/pre-start", 1014),
                        new ServiceUnit("ovs-arakoon-ovsdb", "start/running", 19901),
                        new ServiceUnit("ovs-volumedriver_vp1", "stop/waiting", 0),
                        new ServiceUnit("ovs-dtl", "start/running", 77));
        assertThat(look().arakoonClusters()).containsExactly("ovsdb");
        assertThat(look().serves("vp1")).isTrue();
        assertThat(look().serves("vp2")).isFalse();
    }

    @Test
    void knowsNoCommandsForAReleaseThatKeepsItsConfigurationInEtcd() {
        host.file("/initctl", INITCTL + "ovs-etcd-config start/running, process 20\n");

        assertThat(look().era()).isEqualTo(ReleaseEra.UNKNOWN);
    }

    @Test
    void readsAnExtraThatRunsSystemdAndAConfigurationStore() {
        host.file("/proc/1/comm", "systemd\n")
                .file("/etc/machine-id", "0123456789abcdef\n")
                .file("/opt/OpenvStorage/config/arakoon_cacc.ini", "[global]\ncluster_id = config\n")
                .program("ovs", "[ \"$3\" = ovs/framework/hosts/3K6zCllKaoL5gXUY/type ] && echo '\"EXTRA\"'")
                .program("systemctl", """
                        case "$1" in
                          list-unit-files) echo 'ovs-workers.service enabled'; echo 'ssh.service enabled'
                            echo 'ovs-at@.service static'
                            echo 'ovs-vswitchd.service enabled'; echo 'ovs-volumedriver_vp1.service disabled' ;;
                          is-active) echo active; echo active; echo activating; exit 0 ;;
                          show) printf 'MainPID=44\\nSubState=running\\n\\nMainPID=1389\\nSubState=running\\n\\n'
                            printf 'MainPID=0\\nSubState=auto-restart\\n' ;;
                        esac""");

        NodeFacts facts = look();

        assertThat(facts.init()).isEqualTo(Init.SYSTEMD);
        assertThat(facts.era()).isEqualTo(ReleaseEra.CONFIG_STORE);
        assertThat(facts.role()).contains(OpenVStorage.EXTRA);
        assertThat(facts.osId()).contains("0123456789abcdef");
        assertThat(facts.services())
                .containsExactly(
                        new ServiceUnit("ovs-workers", "active", 44),
                        new ServiceUnit("ovs-volumedriver_vp1", "auto-restart", 0));
    }

    @Test
    void readsTheRoleFromTheUnitsWhenTheConfigurationStoreIsSilent() {
        host.file("/opt/OpenvStorage/config/arakoon_cacc.ini", "[global]\n").program("ovs", "exit 0");

        assertThat(look().role()).contains(OpenVStorage.MASTER);
        assertThat(look().roleSource()).contains("ovs-arakoon-ovsdb");
    }

    @Test
    void knowsABackendNodeByItsUnits() {
        host.without("/opt/OpenvStorage/config/ovs.json")
                .file(
                        "/initctl",
                        "alba-asdmanager start/running, process 18652\nalba-asd-x1 start/running, process 9\n");

        assertThat(look().role()).contains(OpenVStorage.BACKEND);
        assertThat(look().era()).isEqualTo(ReleaseEra.CONFIG_FILES);
    }

    @Test
    void takesTheMachineIdOfTheSystemWhereThereIsNoneOfOpenVStorage() {
        host.without("/etc/openvstorage_id").file("/etc/machine-id", "feed\n");

        assertThat(look().machineId()).contains("feed");
    }

    @Test
    void saysThatTheEraIsUnknownWhenNothingTells() {
        host.without("/opt/OpenvStorage/config/ovs.json").file("/initctl", "ssh start/running, process 1\n");

        assertThat(look().era()).isEqualTo(ReleaseEra.UNKNOWN);
        assertThat(look().role()).isEmpty();
    }

    @Test
    void measuresAClockThatIsOff() {
        Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofMinutes(10));
        Clock behind = Clock.offset(Clock.systemUTC(), Duration.ofMinutes(-10));

        assertThat(look(ahead).skew().orElseThrow()).isBetween(Duration.ofSeconds(590), Duration.ofSeconds(610));
        assertThat(look(behind).skew().orElseThrow()).isBetween(Duration.ofSeconds(590), Duration.ofSeconds(610));
    }

    @Test
    void refusesAnInitSystemItDoesNotKnow() {
        host.file("/proc/1/comm", "runit\n");

        assertThatThrownBy(this::look)
                .isInstanceOf(UnreadableOutputException.class)
                .hasMessageContaining("runit");
    }

    @Test
    void neverReadsAFailedListOfUnitsAsNoUnits() {
        host.program("initctl", "echo 'initctl: Unable to connect to Upstart' >&2; exit 1");

        assertThatThrownBy(this::look)
                .isInstanceOf(UnreadableOutputException.class)
                .hasMessageContaining("Unable to connect");
    }

    @Test
    void refusesStatesThatDoNotBelongToTheUnits() {
        host.file("/proc/1/comm", "systemd\n")
                .program(
                        "systemctl",
                        "case $1 in list-unit-files) echo ovs-a.service x; echo ovs-b.service x;; is-active) echo active;; esac");

        assertThatThrownBy(this::look)
                .isInstanceOf(UnreadableOutputException.class)
                .hasMessageContaining("2 units, 1 states");
    }

    @Test
    void takesNoFileOfTheHostForAnAnswerOfAnotherProbe() {
        host.file("/etc/openvstorage_id", "id\n@init 0\n|runit\n@end 0\n");

        assertThat(look().machineId()).contains("id");
        assertThat(look().init()).isEqualTo(Init.UPSTART);
    }

    @Test
    void saysWhyANodeWasNotRead() {
        CommandResult refused = new CommandResult.NotStarted(CommandResult.Reason.REFUSED, "connection refused");

        Reading<NodeFacts> reading = new NodeProbe(ScriptedRunner.answering(refused), Clock.systemUTC()).read(M1);

        assertThat(reading).isEqualTo(new Reading.NotRead<>("nothing was sent: connection refused", refused));
    }

    @Test
    void refusesAnAnswerThatIsCutOff() {
        ScriptedRunner cutOff = ScriptedRunner.answering(ScriptedRunner.exited(0, "@clock 0\n|1.0\n", ""));

        assertThatThrownBy(() -> new NodeProbe(cutOff, Clock.systemUTC()).read(M1))
                .isInstanceOf(UnreadableOutputException.class)
                .hasMessageContaining("@end");
    }
}
