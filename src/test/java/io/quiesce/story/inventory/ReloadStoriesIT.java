package io.quiesce.story.inventory;

import static io.quiesce.run.reload.InventoryOnDisk.cluster;
import static io.quiesce.run.reload.InventoryOnDisk.site;
import static io.quiesce.run.reload.InventoryOnDisk.text;
import static io.quiesce.run.reload.InventoryOnDisk.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.yaml.WatchedInventory;
import io.quiesce.run.reload.InventoryInForce;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryInventory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The inventory file changes under a running server. */
@Tag(Part.STORIES)
class ReloadStoriesIT extends SeriesStory<ScriptedCluster> {

    private static final String HOSTS = cluster("hosts", "hosts", "db-1:10101", "db-2:10102");
    private static final String WEB = cluster("web", "hosts", "web-1:10103");

    @Autowired
    private Inventory inventory;

    ReloadStoriesIT() {
        super(clock -> new ScriptedCluster("hosts", clock, "db-1", "db-2"));
    }

    @Override
    public String inventory() {
        return text(HOSTS);
    }

    private void save(String... parts) {
        saveInventory(text(parts));
    }

    private String page(String path) {
        return new String(new Desk(port, "operator").file(path), UTF_8);
    }

    @Test
    void aSeriesKeepsItsNodesAndItsApprovalWhileItsFormsAreDeployedAgain() {
        StoryRun run = start("hosts-rolling-reboot");
        run.asks("Task_ApprovePlan");

        save(cluster("hosts", "hosts", "db-1:10101", "db-3:10104"), WEB);

        assertThat(page("/")).contains("The change of hosts waits");
        assertThat(page("/start/hosts-reboot-host?cluster=web")).contains("value=\"web-1\"");
        run.approve().endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("db-1", "db-2");
        assertThat(children(run, false).get(0).definitionId())
                .isNotEqualTo(children(run, true).get(0).definitionId());
        poll.poll();
        assertThat(inventory.require("hosts").nodeNames()).containsExactly("db-1", "db-3");
        assertThat(page("/")).doesNotContain("The change of hosts waits");
    }

    @Test
    void aNewNodeCanBeChosenBeforeTheFormsAreDeployedAgain(
            @Autowired WatchedInventory file, @Autowired InventoryInForce inForce) {
        // keeps the timer from deploying
        synchronized (poll) {
            write(StoryInventory.FILE, text(HOSTS, WEB));
            file.poll();
            file.poll();
            inForce.catchUp();

            assertThat(page("/start/hosts-reboot-host?cluster=web")).contains("value=\"web-1\"");
        }
    }

    @Test
    void anEditedRunbookStillTakesTheApprovalFromTheNextChild() throws IOException {
        EditedRunbook edited = new EditedRunbook("hosts-reboot-host");
        String child = edited.deploy(engine());
        StoryRun run = start(new EditedRunbook("hosts-rolling-reboot")
                .replace("\"hosts-reboot-host\"", "\"%s\"".formatted(child))
                .deploy(engine()));
        run.asks("Task_ApprovePlan");

        edited.replace("</bpmn:definitions>", "<!-- edited --></bpmn:definitions>")
                .deploy(engine());

        StoryRun first = child(run.approve(), "db-1");
        first.asks("Task_ApprovePlan");
        assertThat(first.notes()).anyMatch(note -> note.contains("Another version"));
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aSiteGoesDownAlthoughTheFileHasDroppedItAndItsCluster() {
        save(HOSTS, site("east", "[[hosts]]"));
        Desk.Answer started =
                new Desk(port, "operator").start("site-shutdown", Map.of("site", "east", "reason", "power work"));
        assertThat(started.ok()).as(started.message()).isTrue();
        StoryRun run = new StoryRun(new Run(port, started.body().path("id").asText(), "east"), port, time, jdbc);

        save(WEB);

        assertThat(page("/")).contains("The removal of east waits", "The removal of hosts waits");
        run.approve().until("the end", () -> !run.isLocked());
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
        poll.poll();
        assertThat(inventory.clustersAndSites()).hasSize(1);
    }

    @Test
    void aRenamedClusterStartsOnceTheCleanUpOfAnAbortIsOver() {
        StoryRun run = start("hosts-shutdown");
        run.asks("Task_ApprovePlan");
        Map<String, Object> onRenamed = Map.of("cluster", "renamed", "reason", "power work");

        save(HOSTS.replace("name: hosts", "name: renamed"));

        assertThat(new Desk(port, "operator").start("hosts-shutdown", onRenamed).message())
                .contains("node db-1 of renamed is still part of the cluster hosts");
        run.abort();
        run.until("the end of the clean-up", () -> !run.isLocked());
        assertThat(new Desk(port, "operator").start("hosts-shutdown", onRenamed).ok())
                .isTrue();
    }

    @Test
    void theFrontPageSaysWhyAFileIsRefused() {
        save(HOSTS, WEB.replace("web-1", "\"<b>\""));

        assertThat(page("/")).contains("is refused", "line 14", "&lt;b&gt;");
        assertThat(inventory.cluster("web")).isEmpty();
    }

    @Test
    void theFrontPageNamesAKeyThatCannotBeUsedUntilTheFileDropsIt() {
        String fault = "SSH: the key /missing/&lt;b&gt; is unreadable: no such file. Correct the path";

        save(HOSTS + "          identity: '/missing/<b>'\n");
        await().untilAsserted(() -> assertThat(page("/")).contains(fault));

        save(HOSTS);
        await().untilAsserted(() -> assertThat(page("/")).doesNotContain(fault));
    }

    @Test
    void aNewStackGetsItsRunbooksOrIsNamed() {
        String ceph = cluster("store", "ceph", "ce-1:10105") + "          roles: [mon, osd, client]\n";
        save(HOSTS, ceph, cluster("web", "linux", "web-1:10103"));

        assertThat(page("/"))
                .contains("/start/ceph-shutdown?cluster=store")
                .contains("The cluster web has the stack &#39;linux&#39;")
                .contains("These stacks have runbooks: ceph, hosts, open-vstorage, pacemaker, patroni, vxvm.")
                .doesNotContain("The cluster store has");
    }
}
