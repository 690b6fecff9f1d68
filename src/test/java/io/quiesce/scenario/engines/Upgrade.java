package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Today's engine and lab, started on the database and the hosts that an earlier release left behind. */
final class Upgrade implements AutoCloseable {

    static final String OVS = LabHosts.CLUSTER;
    static final String SYSTEMD = "ovs-lab-systemd";
    static final String VX = "vx-lab";
    static final String BARE = "vx-lab-bare";
    static final String CEPH = "ceph-lab";
    static final String HOSTS = "hosts-lab";
    static final String REASON = "begun by the release before";
    static final double PACE = 0.05;

    private final Forked lab;
    private final Forked engine;
    private final int labPort;
    private final int port;

    /** @param archive one of the archives of {@link LeftBehind} */
    Upgrade(Path directory, String archive) throws IOException {
        try (Forked first = Forked.lab(directory, PACE)) {
            first.awaitPort();
        }
        LeftBehind.putInto(directory, archive);
        lab = Forked.lab(directory, PACE);
        labPort = lab.awaitPort();
        engine = Forked.start(directory, "engine", engineArguments(directory));
        port = engine.awaitPort();
    }

    static List<String> engineArguments(Path directory) {
        return List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.datasource.url=" + Forked.database(directory),
                "--quiesce.inventory=" + directory.resolve("lab/inventory.yml"),
                "--quiesce.lab=true",
                "--quiesce.drain.stuck-after=60s",
                "--quiesce.drain.down-within=60s",
                "--quiesce.vxvm.settle-for=500ms",
                "--quiesce.vxvm.done-within=60s");
    }

    int port() {
        return port;
    }

    LabHosts hosts(String cluster) {
        return new LabHosts(labPort, cluster);
    }

    /** The run that the earlier release began on a cluster. */
    Run earlierRun(String businessKey) {
        JsonNode runs = new Desk(port, "admin")
                .get("/engine-rest/history/process-instance?rootProcessInstances=true&sortBy=startTime&sortOrder=asc"
                        + "&processInstanceBusinessKey=" + businessKey)
                .body();
        return new Run(port, runs.get(0).path("id").asText(), businessKey);
    }

    /** Until a drain has ended by itself, its short limit opens its task again and again. */
    static String endOfDrain(Run run) {
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            assertThat(run.incidents()).isEmpty();
            return run.ended();
        });
        return run.outcome();
    }

    @Override
    public void close() {
        engine.close();
        lab.close();
    }
}
