package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The engine's process is killed while a leave waits for a volume to be closed, and started again four hours later. */
@Tag(Part.LAB)
class LongLeaveIT {

    private static final String CLUSTER = "vx-lab-bare";

    @TempDir
    Path directory;

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    @Test
    void theLeaveGoesOnWithoutTheEngineAndIsNotAskedForAgain() {
        LabHosts hosts = new LabHosts(processes.own(Forked.lab(directory, 0.05)).awaitPort(), CLUSTER);
        hosts.fault("vb-2", "volume-reopened", Map.of("volume", "datadg/journal", "when", "leave"));
        Forked first = engine();
        Run run = start(first);
        run.approve();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> !hosts.effects("volume opened").isEmpty());

        first.kill();
        assertThat(hosts.effects("left cluster")).isEmpty();
        int older = Forked.jdbc(directory)
                .sql(
                        "update work set created_at = dateadd('HOUR', -4, created_at), due_at = dateadd('HOUR', -4, due_at)"
                                + " where state in ('QUEUED', 'RUNNING')")
                .update();
        assertThat(older).as("pieces of work in flight").isEqualTo(1);
        long looks = samples();
        int lines = hosts.journal("vb-2").size();

        Forked second = engine();
        Run resumed = new Run(second.awaitPort(), run.id(), CLUSTER + "/vb-2");
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> hosts.journal("vb-2").size() > lines);
        assertThat(resumed.ended()).isFalse();
        assertThat(resumed.tasks()).isEmpty();
        hosts.fix("vb-2", "volume-reopened");

        assertThat(resumed.end()).isEqualTo("End_NodeHasLeftCleanly");
        assertThat(hosts.effects("leave begun")).hasSize(1);
        assertThat(hosts.effects("leave asked again")).isEmpty();
        assertThat(hosts.effects("left cluster"))
                .extracting(LabHosts.Effect::node)
                .containsExactly("vb-2");
        second.close();
        assertThat(samples()).isGreaterThan(looks);
        assertThat(count("act_hi_actinst")).isBetween(20L, 600L);
        assertThat(count("lease")).isZero();
        assertThat(count("work where state not in ('CLOSED', 'CANCELLED')")).isZero();
    }

    private long samples() {
        return count("sample where drain = 'leave'");
    }

    private long count(String rows) {
        return Forked.jdbc(directory)
                .sql("select count(*) from " + rows)
                .query(Long.class)
                .single();
    }

    private Forked engine() {
        return processes.own(Forked.engine(directory, "--quiesce.vxvm.settle-for=500ms"));
    }

    private static Run start(Forked engine) {
        int port = engine.awaitPort();
        return Run.start(
                port, "vxvm-clean-leave", Map.of("cluster", CLUSTER, "node", "vb-2", "reason", "a new memory module"));
    }
}
