package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;

/** What a newcomer reads in Tasklist and in the Modeler. */
class NamesTest {

    private static final Map<String, String> STACKS = Map.of(
            "ceph",
            "Ceph",
            "hosts",
            "Linux hosts",
            "open",
            "Open vStorage",
            "vxvm",
            "Veritas",
            "site",
            "Site",
            "generic",
            "Any stack");
    private static final Set<String> VERBS = Set.of("""
            Approve Ask Assess Begin Bring Check Clean Close Compare Confirm Continue Count Decide Delete Destroy Download Drain Drop Fail Find
            Flush Force Hand Join Leave List Lock Mount Move Note Open Patch Plan Poll Power Prepare Put Read Reboot Recheck Record Repair
            Reset Resolve Restart Restore Resume Return Review Run Save Select Set Shut Start Stop Switch Take Undo Unmount
            Unset Verify Wait Watch Write""".split("\\s+"));

    private static String xmlOf(Runbook runbook) {
        return runbook.resources().get("processes/" + runbook.id() + ".bpmn");
    }

    private static String nameOf(Runbook runbook) {
        return DiagramText.process(xmlOf(runbook)).orElseThrow().getName();
    }

    @Test
    void eachRunbookBeginsWithItsStackAndNoTwoAreAlike() {
        assertThat(Shipped.RUNBOOKS)
                .allSatisfy(runbook -> assertThat(nameOf(runbook))
                        .startsWith(STACKS.get(runbook.id().split("-")[0]) + ": "));
        assertThat(Shipped.RUNBOOKS).extracting(NamesTest::nameOf).doesNotHaveDuplicates();
    }

    @Test
    void eachTaskBeginsWithAVerb() {
        Pattern task = Pattern.compile("<bpmn:(?:serviceTask|userTask|callActivity) id=\"\\w+\" name=\"([^\"]+)");

        assertThat(Shipped.RUNBOOKS.stream()
                        .flatMap(runbook -> runbook.resources().values().stream())
                        .flatMap(xml -> task.matcher(xml).results())
                        .map(found -> found.group(1))
                        .filter(name -> !VERBS.contains(name.split("[ ,]")[0]))
                        .distinct())
                .isEmpty();
    }

    @Test
    void aRollingRebootSaysWhichDiagramToEdit() {
        assertThat(Shipped.RUNBOOKS)
                .filteredOn(runbook -> runbook.id().endsWith("-rolling-reboot"))
                .hasSize(4)
                .allSatisfy(runbook -> assertThat(xmlOf(runbook))
                        .containsPattern(
                                "edit " + runbook.id().replace("rolling-reboot", "reboot-(host|node)") + ".bpmn"));
    }

    @Test
    void thePicturesOfTheManualShowTodaysDiagrams() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("docs/pictures/diagrams"))) {
            assertThat(files.toList()).isNotEmpty().allSatisfy(picture -> {
                String name = picture.getFileName().toString().replace(".svg", ".bpmn");
                Path diagram = Path.of(name.startsWith("STACK") ? "processes/stack" : "processes", name);
                assertThat(Files.readString(picture).lines().findFirst())
                        .as(Generated.outOfDate(picture))
                        .contains("<!-- %s -->".formatted(DigestUtils.sha256Hex(Files.readString(diagram))));
            });
        }
    }
}
