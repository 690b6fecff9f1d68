package io.quiesce.steps.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.FanOut;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.steps.planning.PlanFixtures;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotProbeTest {

    private static Node node(int number) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        return new Node("h" + number, "192.0.2." + number, 22, Set.of(), ssh);
    }

    private static Application application(String name, String... nodes) {
        return new Application(name, "x", "x", "x", Optional.of(Set.of(nodes)), Optional.empty());
    }

    @Test
    void comparesTheHostsThatShareAnApplicationWithAnyHostOfABatch() {
        Cluster cluster = new Cluster(
                "farm",
                PlanFixtures.cluster("test-plain").stack(),
                IntStream.rangeClosed(1, 20).mapToObj(SnapshotProbeTest::node).toList(),
                List.of(),
                List.of(application("web", "h1", "h18"), application("db", "h2", "h19"), application("mail", "h20")));

        assertThat(new SnapshotProbe(new FanOut(Runnable::run, 1), null, List.of(), null)
                        .scope(cluster, List.of("h1", "h2")))
                .contains("h1", "h2", "h18", "h19")
                .doesNotContain("h20");
    }
}
