package io.quiesce.runbooks.folder;

import static io.quiesce.runbooks.folder.Shipped.DIAGRAMS;
import static io.quiesce.runbooks.folder.Shipped.FORMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FolderRunbooksTest {

    private static final String ASSESS = "vxvm-assess-recovery";

    private final Map<String, FolderFileContent> folder = new TreeMap<>();

    @Test
    void areCompletedWithShippedPhasesAndForms() {
        put("night.bpmn", diagram(ASSESS).replace("\"" + ASSESS + "\"", "\"" + ASSESS + "-night\""));

        FolderRunbook found = only();

        assertThat(found.runbook().id()).isEqualTo(ASSESS + "-night");
        assertThat(found.runbook().resources())
                .containsKeys(
                        "processes/night.bpmn",
                        "processes/watch-recovery.bpmn",
                        "forms/vxvm-assess-recovery-start.form");
        assertThat(found.files()).containsOnlyKeys("processes/night.bpmn");
        assertThat(Shipped.broken(found.runbook().resources())).isEmpty();
        assertThat(faults()).isEmpty();
    }

    @Test
    void preferFilesInTheFolderToShippedFiles() {
        put("processes/" + ASSESS + ".bpmn", diagram(ASSESS));
        put("watch.bpmn", diagram("watch-recovery").replace("Watch recovery", "Look on"));
        put("forms/decide-long-recovery.form", FORMS.get("decide-long-recovery.form") + " ");

        FolderRunbook found = only();

        assertThat(found.files())
                .containsOnlyKeys(
                        "processes/" + ASSESS + ".bpmn", "processes/watch.bpmn", "forms/decide-long-recovery.form");
        assertThat(found.runbook().resources())
                .containsAllEntriesOf(found.files())
                .doesNotContainKey("processes/watch-recovery.bpmn");
    }

    @Test
    void giveTheFilesOfAStackToItsShippedRunbooks() {
        put("scripts/hosts/stack.yml", "packages: [postgresql-*]\n");

        assertThat(found().runbooks())
                .allSatisfy(one -> assertThat(one.files()).containsOnlyKeys("processes/scripts/hosts/stack.yml"))
                .extracting(one -> one.runbook().id())
                .contains("hosts-reboot-host", "hosts-rolling-reboot", "hosts-shutdown")
                .allMatch(id -> id.startsWith("hosts-"));
        assertThat(faults()).isEmpty();
    }

    @Test
    void tellOfTheKeysOfAStackThatHaveNoEffect() {
        put(
                "scripts/hosts/stack.yml",
                "data-checks: [check-sesions.sh, check-locks.sh]\ngroups: {dbs: primary}\ntitle: Ours\n");
        put("scripts/hosts/check-sessions.sh", "true\n");
        put("scripts/hosts/check-locks.sh", "true\n");

        assertThat(faults())
                .satisfiesExactly(
                        first -> assertThat(first).contains("check-sesions.sh", "data-checks"),
                        second -> assertThat(second).contains("groups"),
                        third -> assertThat(third).contains("the title Ours"));
    }

    @Test
    void findAFormByItsIdWhateverItsFileIsCalled() {
        put("assess.bpmn", diagram(ASSESS));
        put("recovery.form", FORMS.get("decide-long-recovery.form"));

        assertThat(only().files()).containsOnlyKeys("processes/assess.bpmn", "forms/recovery.form");
        assertThat(only().runbook().resources()).doesNotContainKey("forms/decide-long-recovery.form");
        assertThat(Shipped.broken(only().runbook().resources())).isEmpty();
        assertThat(faults()).isEmpty();
    }

    @Test
    void doNotFallBackToWhatIsShippedWhereADiagramIsBroken() {
        put(ASSESS + ".bpmn", diagram(ASSESS));
        put("watch-recovery.bpmn", "<bpmn");

        assertThat(found().runbooks())
                .extracting(one -> one.runbook().id())
                .containsExactlyInAnyOrder(ASSESS, "watch-recovery.bpmn");
        assertThat(broken("watch-recovery.bpmn")).containsExactly(Rule.UNREADABLE_FILE);
        assertThat(broken(ASSESS)).containsExactly(Rule.MISSING_PROCESS);
        assertThat(faults()).isEmpty();
    }

    @Test
    void doNotFallBackToWhatIsShippedWhereAFileCannotBeRead() {
        put(ASSESS + ".bpmn", diagram(ASSESS));
        folder.put("watch-recovery.bpmn", new FolderFileContent.Unusable("It is late.", "1"));
        folder.put("forms/vxvm-assess-recovery-start.form", new FolderFileContent.Unusable("It is early.", "2"));

        assertThat(found().runbooks()).hasSize(1);
        assertThat(broken(ASSESS)).containsExactlyInAnyOrder(Rule.MISSING_PROCESS, Rule.MISSING_FORM);
        assertThat(faults())
                .containsExactly(
                        "The file forms/vxvm-assess-recovery-start.form in /runbooks is not deployed: It is early.",
                        "The file watch-recovery.bpmn in /runbooks is not deployed: It is late.");
    }

    @Test
    void tellOfAFileThatLiesThereTwice() {
        put(ASSESS + ".bpmn", diagram(ASSESS));
        put("processes/" + ASSESS + ".bpmn", diagram(ASSESS));

        assertThat(found().runbooks()).isEmpty();
        assertThat(faults())
                .containsExactly("The file vxvm-assess-recovery.bpmn in /runbooks is not deployed: It exists more"
                        + " than once: processes/vxvm-assess-recovery.bpmn, vxvm-assess-recovery.bpmn."
                        + " Keep only one.");
    }

    @Test
    void tellOfAProcessThatWasCopiedAndKeptItsId() {
        put("copy.bpmn", diagram(ASSESS));
        put("original.bpmn", diagram(ASSESS));

        assertThat(found().runbooks()).isEmpty();
        assertThat(faults())
                .containsExactly("The process vxvm-assess-recovery in /runbooks is not deployed: It is in more than one"
                        + " file: copy.bpmn, original.bpmn. Give the others another id, or leave them out.");
    }

    @Test
    void reportAnUnusedFileUnlessItEqualsTheShippedOne() {
        put(ASSESS + ".bpmn", diagram(ASSESS));
        put("flush-volumes.bpmn", diagram("flush-volumes") + "<!-- changed -->");
        put("approve-plan.form", FORMS.get("approve-plan.form"));

        assertThat(found().runbooks()).hasSize(1);
        assertThat(faults())
                .containsExactly("The file flush-volumes.bpmn in /runbooks is not deployed: No runbook in the folder"
                        + " uses it, so it has no effect. Add the runbook that uses it to the folder.");
    }

    @Test
    void anEmptyFolderHasNoRunbooksAndNoFaults() {
        assertThat(found().runbooks()).isEmpty();
        assertThat(faults()).isEmpty();
    }

    @Test
    void ofAWholeCopyAreThoseThatAreShipped() {
        DIAGRAMS.forEach((name, text) -> put("processes/" + name, text));
        FORMS.forEach((name, text) -> put("forms/" + name, text));
        Shipped.SCRIPTS.forEach((name, text) -> put("processes/" + name, text));

        List<FolderRunbook> drawn = found().runbooks().stream()
                .filter(one -> !one.isMadeFromScripts())
                .toList();
        assertThat(drawn).extracting(FolderRunbook::runbook).isEqualTo(Shipped.RUNBOOKS);
        assertThat(drawn)
                .allSatisfy(
                        one -> assertThat(one.files()).isEqualTo(one.runbook().resources()));
        assertThat(faults()).isEmpty();
    }

    private List<Rule> broken(String runbook) {
        return found().runbooks().stream()
                .filter(one -> one.runbook().id().equals(runbook))
                .flatMap(one -> Shipped.broken(one.runbook().resources()).stream())
                .map(Violation::rule)
                .toList();
    }

    private void put(String path, String text) {
        folder.put(path, new FolderFileContent.DecodedText(text, text));
    }

    private static String diagram(String process) {
        return DIAGRAMS.get(process + ".bpmn");
    }

    private FolderRunbooks found() {
        return FolderRunbooks.of(new FolderFiles(Path.of("/runbooks"), folder), DIAGRAMS, FORMS, Shipped.SCRIPTS);
    }

    private FolderRunbook only() {
        assertThat(found().runbooks()).hasSize(1);
        return found().runbooks().get(0);
    }

    private List<String> faults() {
        return found().faults().stream().map(FolderRunbooksTest::sentence).toList();
    }

    private static String sentence(FolderRefusal refusal) {
        return refusal.what() + ": " + String.join(" ", refusal.why());
    }
}
