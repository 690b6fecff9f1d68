package io.quiesce.scenario.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.engines.Forked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The engine's process is killed in the middle of a run and started again; the hosts live on and tell what was done. */
@Tag("matrix")
class CrashIT {

    @TempDir
    Path directory;

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    @Test
    void eachActIsDoneOnceDespiteKillsAtFlushAndPowerOff() {
        LabHosts hosts = new LabHosts(processes.own(Forked.lab(directory, 0.05)).awaitPort());
        Forked first = engine();
        Run run = start(first);
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        run.approve();

        awaitAny("snapshot made");
        first.kill();
        hosts.mend("ovs-m2", "frozen-flush");
        assertThat(hosts.off()).isEmpty();
        assertThat(idsInTheTranscript()).containsAll(idsThatTheHostsKnow(hosts));

        Forked second = engine();
        second.awaitPort();
        awaitAny("shutdown requested");
        second.kill();

        Forked third = engine();
        Run resumed = new Run(third.awaitPort(), run.id());
        assertThat(resumed.end()).isEqualTo("End_EnvironmentIsOff");
        hosts.assertShutDownWithEachActDoneOnce();
        third.close();
        assertThat(idsInTheTranscript()).containsAll(idsThatTheHostsKnow(hosts));
        assertThat(Forked.jdbc(directory)
                        .sql("select cluster from lease")
                        .query(String.class)
                        .list())
                .isEmpty();
        assertThat(Forked.jdbc(directory)
                        .sql("select step from work where state not in ('CLOSED', 'CANCELLED')")
                        .query(String.class)
                        .list())
                .isEmpty();
    }

    private Forked engine() {
        return processes.own(
                Forked.engine(directory, "--quiesce.drain.stuck-after=30s", "--quiesce.drain.down-within=45s"));
    }

    /** Every command is in the transcript before it reaches a host, even if the engine dies right after. */
    private Set<String> idsInTheTranscript() {
        return Forked.jdbc(directory)
                .sql("select command_id from command")
                .query(String.class)
                .set();
    }

    private static Set<String> idsThatTheHostsKnow(LabHosts hosts) {
        Set<String> ids = hosts.commandIds();
        assertThat(ids).as("ids in the journals").hasSizeGreaterThan(20);
        return ids;
    }

    private static Run start(Forked engine) {
        int port = engine.awaitPort();
        return Run.start(port, "open-vstorage-shutdown", ScenarioIT.SHUTDOWN);
    }

    /** Waits for this effect on any node. The lab's files show it sooner than its HTTP API. */
    private void awaitAny(String effect) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> effectFiles().anyMatch(file -> read(file).contains("\"" + effect + "\"")));
    }

    private Stream<Path> effectFiles() {
        return Stream.of("ovs-m1", "ovs-m2", "ovs-m3", "ovs-e1", "ovs-e2", "ovs-b1", "ovs-b2")
                .map(node -> directory.resolve("lab/" + LabHosts.CLUSTER + "/" + node + "/effects.jsonl"))
                .filter(Files::exists);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
