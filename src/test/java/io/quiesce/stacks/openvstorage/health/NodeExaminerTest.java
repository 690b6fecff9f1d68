package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.node.Fixtures.answerOf;
import static io.quiesce.stacks.openvstorage.node.Fixtures.whyNotRead;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.CommandRecorder;
import io.quiesce.stacks.openvstorage.RecordedOutputs;
import io.quiesce.stacks.openvstorage.ScriptedRunner;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.ServiceStatus.ServiceState;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script runs in a real shell, against programs that answer as the recorded hosts did. */
class NodeExaminerTest {

    private static final Target M1 = new Target("ovs", "m1");
    private static final List<VPool> POOLS = List.of(new VPool("vp1", "/mnt/vp1", "/conf/vp1.json"));

    @TempDir
    Path directory;

    private SimulatedHost host;

    @BeforeEach
    void aMaster() {
        host = Fixtures.oldMaster(directory, "M1")
                .file("/initctl", "ovs-workers start/running, process 1\novs-arakoon-ovsdb start/running, process 2\n")
                .file("/memcached", RecordedOutputs.text("sysv-memcached-status-running.stdout"))
                .file("/rabbit", RecordedOutputs.text("sysv-rabbitmq-status-running.stdout"))
                .file("/status", RecordedOutputs.text("rabbit-cluster_status-healthy-json-q.stdout"))
                .file("/queues", RecordedOutputs.text("rabbit-list_queues-some-q.stdout"))
                .program("initctl", "cat /initctl")
                .program("mountpoint", "case $1 in /mnt/vp1|*/a1) exit 0 ;; esac; exit 32")
                .program("ls", "echo \"ls: cannot access '$2': No such file or directory\" >&2; exit 2")
                .program("arakoon", "echo Stable_master")
                .program("service", """
                        [ "$2" = status ] || exit 9
                        [ "$SYSTEMD_PAGER" = cat ] || exit 8
                        case $1 in
                          memcached) cat /memcached ;;
                          nginx) echo 'nginx is not running ... failed!'; exit 3 ;;
                          rabbitmq-server) cat /rabbit ;;
                        esac""")
                .program("rabbitmqctl", "case \"$*\" in *list_queues*) cat /queues ;; *) cat /status ;; esac");
    }

    private NodeAnswers look() {
        return new NodeExaminer(host, Clock.systemUTC()).probe(M1, POOLS);
    }

    private NodeBasics basics() {
        return answerOf(look().basics());
    }

    private ServiceState state(String daemon) {
        return basics().daemons().get(daemon).orElseThrow().state();
    }

    @Test
    void readsAllOfAMaster() {
        NodeAnswers answers = look();

        assertThat(answers.facts().orElseThrow().machineId()).contains("M1");
        assertThat(answers.facts().orElseThrow().vpools()).containsEntry("vp1", MountStatus.MOUNTED);
        assertThat(basics().disks()).isEmpty();
        assertThat(answers.rabbit().orElseThrow().asOptional()).containsInstanceOf(Answering.class);
        assertThat(answers.queues().orElseThrow().orElseThrow().messages()).containsEntry("orders", 7L);
        assertThat(answers.arakoon().orElseThrow().asOptional()).contains(Map.of("ovsdb", Fixtures.LEADS));
        assertThat(answers.volumes()).isEmpty();
    }

    @Test
    void readsTheStateOfEachDaemon() {
        assertThat(state("memcached")).isEqualTo(ServiceState.RUNNING);
        assertThat(state("nginx")).isEqualTo(ServiceState.STOPPED);
    }

    @Test
    void tellsAMountFromADirectoryFromADeadOne() {
        host.program(
                "mountpoint",
                "case $1 in /mnt/vp1) exit 0;; /mnt/vp2) exit 32;; esac;"
                        + " echo 'Transport endpoint is not connected' >&2; exit 1");
        // the apostrophe would end an unescaped word of the shell
        List<VPool> vpools =
                List.of(POOLS.get(0), new VPool("vp2", "/mnt/vp2", "x"), new VPool("vp3", "/mnt/it's", "x"));

        NodeBasics basics = answerOf(new NodeExaminer(host, Clock.systemUTC()).basics(M1, vpools));

        assertThat(basics.facts().vpools())
                .isEqualTo(
                        Map.of("vp1", MountStatus.MOUNTED, "vp2", MountStatus.NOT_MOUNTED, "vp3", MountStatus.STALE));
    }

    @Test
    void asksAnExtraForNothingThatOnlyMastersHave() {
        host.file("/opt/OpenvStorage/config/ovs.json", "{\"core\": {\"nodetype\": \"EXTRA\"}}\n")
                .file("/initctl", "ovs-workers start/running, process 1\n")
                .program("rabbitmqctl", "echo asked > \"$root/asked\"");

        NodeAnswers answers = look();

        assertThat(answers.rabbit()).isEmpty();
        assertThat(answers.queues()).isEmpty();
        assertThat(answers.arakoon()).isEmpty();
        assertThat(host.root.resolve("asked")).doesNotExist();
    }

    @Test
    void oneDaemonThatCannotBeUnderstoodHidesNoOther() {
        host.file("/memcached", "memcached is out to lunch\n");

        assertThat(whyNotRead(basics().daemons().get("memcached"))).contains("out to lunch");
        assertThat(state("nginx")).isEqualTo(ServiceState.STOPPED);
    }

    @Test
    void aServiceProgramThatIsMissingIsNoStoppedService() {
        host.without("/bin/service");

        assertThat(basics().daemons())
                .hasSize(2)
                .allSatisfy((name, daemon) -> assertThat(daemon.asOptional()).isEmpty());
    }

    @Test
    void oneAnswerThatCannotBeUnderstoodHidesNoOther() {
        host.file("/status", "gibberish\n").file("/queues", "a\tb\tc\n");

        NodeAnswers answers = look();

        assertThat(answers.facts()).isPresent();
        assertThat(whyNotRead(answers.rabbit().orElseThrow())).contains("gibberish");
        assertThat(answers.queues().orElseThrow().asOptional()).isEmpty();
        assertThat(answers.arakoon().orElseThrow().asOptional()).isPresent();
    }

    @Test
    void readsTheDisksOfABackendNode() {
        host.program("ls", "echo a1; echo b2").file("/initctl", "alba-asd-a1 start/running, process 1\n");

        assertThat(basics().disks()).isEqualTo(Map.of("a1", MountStatus.MOUNTED, "b2", MountStatus.NOT_MOUNTED));
    }

    @Test
    void aListOfDisksThatFailedIsNoEmptyList() {
        host.program("ls", "echo 'ls: Input/output error' >&2; exit 2");

        assertThat(basics().whyDisksAreUnreadable().orElseThrow()).contains("Input/output error");
        assertThat(basics().disks().values()).containsExactly(MountStatus.UNKNOWN);
    }

    @Test
    void aNodeThatDoesNotAnswerIsAskedOnce() {
        CommandResult refused = new CommandResult.NotStarted(CommandResult.Reason.REFUSED, "connection refused");
        ScriptedRunner runner = ScriptedRunner.answering(refused);

        NodeAnswers answers = new NodeExaminer(runner, Clock.systemUTC()).probe(M1, POOLS);

        assertThat(answers.basics()).isEqualTo(new Reading.NotRead<>("nothing was sent: connection refused", refused));
        assertThat(answers.rabbit()).isEmpty();
        assertThat(runner.sent).hasSize(1);
    }

    @Test
    void aMountThatHoldsWhoeverAsksIsStaleAndHidesNothingElse() {
        CommandRunner hung = new CommandRunner() {
            @Override
            public CommandResult run(Target target, Command command) {
                return command.id().startsWith("mount-")
                        ? new CommandResult.TimedOut(Duration.ofSeconds(15), Output.EMPTY, Output.EMPTY, 1)
                        : host.run(target, command);
            }

            @Override
            public void forget(Target target, String id) {}

            @Override
            public CommandResult stop(Target target, String idPrefix) {
                throw new UnsupportedOperationException("nothing in this package stops commands");
            }
        };

        NodeFacts facts = new NodeExaminer(hung, Clock.systemUTC())
                .probe(M1, POOLS)
                .facts()
                .orElseThrow();

        assertThat(facts.vpools()).isEqualTo(Map.of("vp1", MountStatus.STALE));
        assertThat(facts.role()).contains(OpenVStorage.MASTER);
    }

    @Test
    void aLineThatIsCutBetweenTheLooksIsNoStaleMount() {
        CommandResult lost = new CommandResult.ConnectionLost("reset", Output.EMPTY, Output.EMPTY);
        CommandResult basics = host.run(M1, Command.readOnly("x", NodeExaminer.script(), Duration.ofSeconds(30)));
        NodeExaminer look = new NodeExaminer(ScriptedRunner.answering(basics, lost), Clock.systemUTC());

        assertThat(look.basics(M1, POOLS))
                .isEqualTo(new Reading.NotRead<>("the connection broke before the answer: reset", lost));
    }

    @Test
    void onlyReads() {
        List<Command> sent = new ArrayList<>();
        new NodeExaminer(new CommandRecorder(host, sent), Clock.systemUTC()).probe(M1, POOLS);

        assertThat(sent)
                .extracting(Command::id)
                .containsExactly(
                        "health-look",
                        CommandLabel.build("mount", "vp1"),
                        "framework-look",
                        "rabbitmq-queues",
                        "rabbitmq-status",
                        "arakoon-members");
        assertThat(sent).extracting(Command::kind).containsOnly(Command.Kind.READ);
    }
}
