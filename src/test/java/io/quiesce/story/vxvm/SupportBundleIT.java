package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Session;
import io.quiesce.core.api.SupportBundle;
import io.quiesce.core.api.SupportBundle.BundledCommand;
import io.quiesce.core.api.SupportBundle.BundledRun;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.SecretMask;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.stacks.Replay;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.web.server.LocalServerPort;

@Tag(Part.STORIES)
class SupportBundleIT extends Story<ScriptedVxvm> {

    private static final String ROUTE = "support-bundle.json";
    private static final String SECRET = "zq-only-in-the-vault";
    private static final String ODD = "vb-1 VB-2 oslo.zorg.acme 10.9.8.7 ilo-oslo bmcboss batch " + SECRET;
    private static final String[] PRIVATE = {
        "vb-1", "vb-2", "oslo", "zorg", "10.9.8.7", "bmcboss", "batch ", SECRET, "power work"
    };

    @TempDir
    Path folder;

    @LocalServerPort
    private int port;

    SupportBundleIT() {
        super(ScriptedVxvm::new);
    }

    /** The hosts are scripted, so nothing connects to these addresses. */
    @Override
    public String inventory() {
        return super.inventory()
                .replaceFirst("127.0.0.1(\\s+port: 10114)", "oslo.zorg.acme$1")
                .replaceFirst("127.0.0.1(\\s+port: 10115)", "10.9.8.7$1")
                .replace("127.0.0.1:10214\", user: admin", "ilo-oslo:10214\", user: bmcboss");
    }

    private StoryRun plan() {
        StoryRun run = start("vxvm-clean-leave", Map.of("node", "vb-2"));
        run.asks("Task_ApprovePlan");
        return run;
    }

    private static SupportBundle bundle(StoryRun run) {
        return Json.read("the bundle", run.page(ROUTE), SupportBundle.class);
    }

    @Test
    void aBlockedPlanRevealsNothingAndItsReplayFailsWithTheSameLine() {
        SecretMask.KNOWN.add(SECRET);
        hosts.rewrite("vb-1", "nidmap", table -> table + "\n" + ODD);
        StoryRun run = plan();

        SupportBundle bundle = bundle(run);

        assertThat(run.page("record.json").toString()).contains("oslo.zorg.acme", "bmcboss", "power work");
        assertThat(run.page(ROUTE).toString()).doesNotContainIgnoringCase(PRIVATE);
        assertThat(bundle.versions()).containsKeys("quiesce", "java");
        assertThat(Replay.refusals(bundle)).isNotEmpty().allSatisfy(refusal -> {
            String line = refusal.substring(refusal.indexOf("): ") + 3);
            assertThat(line).contains("vxclustadm nidmap printed 'anonhost1 ANONHOST2 ");
            assertThat(bundle.findings())
                    .anyMatch(finding -> finding.severity().startsWith("BLOCK")
                            && finding.text().contains(line));
        });
    }

    @Test
    void aFailureIsBundledWhileItsQuestionWaits() {
        hosts.on("batch stop", (node, line) -> ScriptedVxvm.exits(1, "busy on vb-2"));
        StoryRun run = plan().approve();
        run.failsAt("Task_HaltOtherApplications");

        assertThat(run.page(ROUTE + "?ownCommands=true").path("steps").toString())
                .contains("application-", "busy on anonhost2");
        assertThat(run.page(ROUTE + "?ownCommands=true").toString()).doesNotContainIgnoringCase(PRIVATE);
    }

    @Test
    void ownCommandsAreLeftOutUnlessAskedFor() {
        hosts.on("batch stop", (node, line) -> ScriptedVxvm.exits(1, "the vault opens with sesame"));
        StoryRun run = plan().approve();
        run.failsAt("Task_HaltOtherApplications");

        SupportBundle bundle = bundle(run);

        assertThat(Json.write(bundle)).doesNotContain("sesame").contains("vxclustadm");
        assertThat(bundle.commands())
                .filteredOn(command -> command.line().isEmpty())
                .hasSize(bundle.withheld().get("commands").intValue())
                .anyMatch(command -> command.kind().equals("act") && command.exit() == 1)
                .allMatch(command -> command.label().startsWith("application"));
        assertThat(bundle.withheld()).containsEntry("steps", 1L);
    }

    @Test
    void aSeriesHoldsItsChildren() {
        StoryRun run = start("vxvm-rolling-reboot");
        run.asks("Task_ApprovePlan");

        SupportBundle bundle = bundle(run);

        assertThat(bundle.runs()).extracting(BundledRun::node).contains("anonhost1", "anonhost2");
        assertThat(bundle.commands()).anyMatch(command -> !command.run().equals(run.id()));
        assertThat(Json.write(bundle)).doesNotContainIgnoringCase(PRIVATE);
        assertThat(Replay.refusals(bundle)).isEmpty();
    }

    @Test
    void masksTheNodesOfAClusterThatHasLeftTheInventory() throws IOException {
        StoryRun run = plan().approve();
        run.endsAt("End_NodeHasLeftCleanly");
        saveInventory(inventory()
                .replaceFirst("(?s)- name: vx\n.*?(- name: web\n)", "$1")
                .replaceAll(", vx\\b(?!-)", ""));
        try {
            SupportBundle bundle = bundle(run);

            assertThat(bundle.runs().get(0).stack()).isEmpty();
            assertThat(Json.write(bundle)).contains("anonhost1").doesNotContain("vb-1", "vb-2");
            assertThat(Replay.refusals(bundle)).isEmpty();
        } finally {
            saveInventory(inventory());
        }
    }

    @Test
    void keepsTheNewestOutputsWithinTheLimit() {
        StoryRun run = plan();
        List<BundledCommand> all = bundle(run).commands();
        jdbc.sql("update command_output set text = ?, repeats = null where stream = 'out' and command_no >= ?")
                .params("\1".repeat(200_000), all.get(0).no())
                .update();

        SupportBundle bundle = bundle(run);

        assertThat(Json.write(bundle).length()).isBetween(SupportBundle.MAX_BYTES / 2, SupportBundle.MAX_BYTES);
        assertThat(bundle.omitted().get("commands"))
                .isPositive()
                .isEqualTo(all.size() - bundle.commands().size());
        assertThat(bundle.commands())
                .extracting(BundledCommand::no)
                .endsWith(all.get(all.size() - 1).no());
    }

    @Test
    void theCommandSavesANewFileForWhoeverMayReadTheRun() {
        String id = plan().id();
        Path file = folder.resolve("saved.json");

        assertThat(download("editor", id, file).exitCode()).isEqualTo(1);
        assertThat(download("auditor", "no-such-run", file).err()).contains("no-such-run");
        assertThat(file).doesNotExist();
        assertThat(download("auditor", id, file).exitCode()).isZero();
        assertThat(file).content().contains("member-look");
        assertThat(TestRows.texts(
                        jdbc, "select person from audit_event where kind = 'bundle-downloaded' and run_id = ?", id))
                .containsExactly("auditor");
        assertThat(download("auditor", id, file).err()).contains("exists already");
    }

    private Session download(String user, String id, Path file) {
        return Session.of(
                Map.of("QUIESCE_PASSWORD", "lab"),
                "",
                false,
                "support-bundle",
                id,
                "--server=http://127.0.0.1:" + port,
                "--user=" + user,
                "--output=" + file);
    }
}
