package io.quiesce.story.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Session;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Follows the tutorial "Your own stack", against Debian's etcd. */
@Tag(Part.PROGRAMS)
@DirtiesContext
class EtcdTutorialIT extends SeriesStory<EtcdCluster> {

    private static final Manual TUTORIAL = new Manual("scripts.md", "## Build a stack for etcd");

    @TempDir
    private static Path work;

    EtcdTutorialIT() {
        super(EtcdCluster::new);
    }

    @DynamicPropertySource
    static void writeTheFiles(DynamicPropertyRegistry properties) throws IOException {
        Path runbooks = work.resolve("runbooks");
        Files.createDirectories(runbooks.resolve("scripts/etcd"));
        for (Map.Entry<String, String> file : TUTORIAL.files().entrySet()) {
            Files.writeString(runbooks.resolve(file.getKey()), file.getValue());
        }
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:etcd;DB_CLOSE_DELAY=-1");
        properties.add("quiesce.runbooks", runbooks::toString);
        properties.add(
                "quiesce.inventory", Files.writeString(work.resolve("inventory.yml"), TUTORIAL.inventory())::toString);
    }

    @AfterEach
    void stopEtcd() {
        hosts.nodes().forEach(hosts::kill);
    }

    @Test
    void theStackHasFewerThanEightyLinesAndIsClean() throws IOException {
        Session lint = Session.of("lint", work.resolve("runbooks").toString());

        assertThat(String.join("", TUTORIAL.files().values()).lines()).hasSizeLessThan(80);
        assertThat(lint.out()).contains("Runbooks checked: 5. No errors.");
    }

    @Test
    void theLeaderGoesLastAndOnlyAfterItHasHandedOver(@TempDir Path folder) throws IOException {
        hosts.install(folder);
        hosts.etcdctl("etcd-1", "put colour blue");
        String leader = hosts.nodes().stream().filter(hosts::leads).findFirst().orElseThrow();

        start("etcd-rolling-reboot").approve().endsAt(DONE);

        assertThat(hosts.changes("reboot"))
                .hasSameElementsAs(hosts.nodes())
                .hasSize(3)
                .endsWith(leader);
        assertThat(hosts.leadersThatWentDown()).isEmpty();
        assertThat(hosts.etcdctl(leader, "get colour")).isEqualTo("colour\nblue\n");
    }

    @Test
    void aMemberThatFailsAfterTheApprovalStopsTheReboot(@TempDir Path folder) throws IOException {
        hosts.install(folder);
        StoryRun run = start("etcd-reboot-host", Map.of("node", "etcd-1"));
        run.asks("Task_ApprovePlan");
        hosts.kill("etcd-2");

        run.approve().failsAt("Task_Drain", "etcd-1").because(StepFailureReason.CANNOT_SPARE);

        assertThat(hosts.changes()).isEmpty();
    }
}
