package io.quiesce.story.series;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.run.reload.InventoryOnDisk;
import io.quiesce.run.series.TurnState;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A series downloads for all its hosts before it drains the first. */
@Tag(Part.STORIES)
class EarlyDownloadStoriesIT extends SeriesStory<ScriptedCluster> {

    private static final String SERIES = "hosts-rolling-reboot";
    private static final String DOWNLOAD = "Task_DownloadPatches";
    private static final String[] NODES =
            IntStream.rangeClosed(10, 19).mapToObj(number -> "db-" + number).toArray(String[]::new);

    EarlyDownloadStoriesIT() {
        super(clock -> new ScriptedCluster("hosts", clock, NODES));
    }

    @Override
    public String inventory() {
        String[] nodes =
                Stream.of(NODES).map(node -> node + ":101" + node.substring(3)).toArray(String[]::new);
        return InventoryOnDisk.text(
                InventoryOnDisk.cluster("hosts", "hosts", nodes),
                "      reboot: { patch: auto, needed: needs-reboot }\n");
    }

    private StoryRun patch(String nodes) {
        return start(SERIES, Map.of("patch", true, "onlyIfNeeded", true, "onlyNodes", nodes));
    }

    private static List<String> downloadLines(StoryRun run) {
        return run.column("select line from command where root_id = ? and name = 'Download the patch'");
    }

    @Test
    void allDownloadFirstAndAHostWithNothingToDoGetsNoTurn() {
        hosts.patchByHand("db-11");
        hosts.rebootByHand("db-11");
        hosts.patchByHand("db-12");
        StoryRun run = patch("db-10, db-11, db-12");
        JsonNode planned = run.asks("Task_ApprovePlan").shows("planView").at("/steps/0");
        assertThat(planned.path("what").asText()).startsWith("Download for all turns");
        assertThat(planned.path("node").asText()).isEqualTo("db-10, db-11, db-12");
        run.approve();

        StoryRun first = child(run, "db-10");
        run.endsAt(DONE);

        assertThat(hosts.changes().subList(0, 3))
                .containsExactlyInAnyOrder("download db-10", "download db-11", "download db-12");
        assertThat(states(run)).containsExactly(TurnState.DONE, TurnState.NOT_NEEDED, TurnState.DONE);
        assertThat(children(run, false)).hasSize(2);
        assertThat(hosts.changes("reboot")).containsExactly("db-10", "db-12");
        assertThat(downloadLines(run)).hasSize(3).allMatch(line -> line.contains("refresh || exit"));
        assertThat(downloadLines(first))
                .singleElement()
                .asString()
                .contains("guard")
                .doesNotContain("refresh || exit");
    }

    @Test
    void aDeadMirrorIsOneQuestionBeforeAnyTurnAndNotAllHostsTryIt() {
        hosts.nodes().forEach(node -> hosts.fault(node, Fault.MIRROR_DOWN));
        StoryRun run = patch("all").approve();

        StoryRun.Question failure = run.failsAt(DOWNLOAD, Arrays.copyOf(NODES, 8));
        assertThat(children(run, false)).isEmpty();
        hosts.nodes().forEach(node -> hosts.fix(node, Fault.MIRROR_DOWN));
        failure.answer("retry");

        child(run, "db-10");
        assertThat(hosts.changes("download")).contains(NODES);
    }

    @Test
    void abandoningTheDownloadLeavesAllHostsForLater() {
        hosts.fault("db-11", Fault.MIRROR_DOWN);
        StoryRun run = patch("db-10, db-11").approve();

        run.failsAt(DOWNLOAD, "db-11").answer("abandon");

        run.endsAt("End_RebootAbandoned");
        assertThat(hosts.changes()).containsExactly("download db-10");
        assertThat(run.page("live").toString()).contains("Continue with the 2 nodes left");
    }

    @Test
    void aSkippedHostDownloadsAtItsTurn() {
        hosts.fault("db-11", Fault.MIRROR_DOWN);
        StoryRun run = patch("db-10, db-11").approve();
        StoryRun.Question failure = run.failsAt(DOWNLOAD, "db-11");
        hosts.fix("db-11", Fault.MIRROR_DOWN);

        failure.answer("skip");

        StoryRun second = child(run, "db-11");
        run.endsAt(DONE);
        assertThat(downloadLines(second)).singleElement().asString().contains("refresh || exit");
    }

    @Test
    void theApprovalOfARemovalCoversTheDownloadOfEachHost() {
        hosts.fault("db-10", Fault.PATCH_REMOVES_PACKAGE);
        hosts.fault("db-11", Fault.PATCH_REMOVES_PACKAGE);

        patch("db-10, db-11").approve().endsAt(DONE);

        assertThat(hosts.changes("patch")).containsExactly("db-10", "db-11");
    }

    @Test
    void noDownloadReachesAnotherMachine() {
        StoryRun run = patch("db-10");
        run.asks("Task_ApprovePlan");
        hosts.swapAddresses("db-10", "db-19");

        run.approve().failsAt(DOWNLOAD, "db-10");

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void nothingIsDownloadedAfterTheLatestStart(@Autowired Clock clock) {
        String end = clock.instant().plusSeconds(60).toString();
        StoryRun run = start(SERIES, Map.of("patch", true, "onlyNodes", "db-10", "notAfter", end));
        run.asks("Task_ApprovePlan");
        time.pass(Duration.ofMinutes(2));

        run.approve().endsAt(LEFT);

        assertThat(hosts.changes()).isEmpty();
    }
}
