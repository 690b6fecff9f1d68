package io.quiesce.stacks.openvstorage.steps.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master of the later era, whose configuration says where RabbitMQ runs. */
class EnvironmentProbeTest {

    private static final Target M1 = new Target("ovs", "m1");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void asksAMasterForItsBrokerOnlyWhereItHasOne(boolean internal, int asked) {
        SimulatedHost host = new SimulatedHost(directory)
                .file("/etc/openvstorage_id", "M1\n")
                .file("/proc/1/comm", "init\n")
                .file("/opt/OpenvStorage/config/arakoon_cacc.ini", "[global]\ncluster_id = config\n")
                .program("initctl", "echo 'ovs-workers start/running, process 1'")
                .program("df", "echo '/dev/sda1 100 83 12 88% /'")
                .program("ls", "echo \"ls: cannot access '$2': No such file or directory\" >&2; exit 2")
                .program("service", "echo \"$1 start/running, process 1\"")
                .program("rabbitmqctl", "echo 'Error: unable to connect to node rabbit@m1: nodedown' >&2; exit 2")
                .program("ovs", """
                        case $3 in
                          */type) echo MASTER ;;
                          */messagequeue) echo '{"metadata": {"internal": %s}}' ;;
                        esac""".formatted(internal));

        Run context = new Run(
                new Origin("run", "work", "Task_Survey", "olga"), Map.of(), 0, Instant.EPOCH, host, RunsInMemory.BARE);

        PreflightReadings preflight = new EnvironmentProbe(null).probeAll(cluster(), context);

        assertThat(preflight.factsOf(M1)).isPresent();
        assertThat(preflight.rabbit()).hasSize(asked);
    }

    private static Cluster cluster() {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known_hosts"), Duration.ofSeconds(10), Optional.empty(), false);
        Node master = new Node("m1", "127.0.0.1", 22, Set.of(OpenVStorage.MASTER), ssh);
        return new Cluster("ovs", OpenVStorage.STACK, List.of(master), List.of());
    }
}
