package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.ShippedFiles;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunbookContentTest {

    private static final String NOOUT = "scripts/ceph/set-noout.py";
    private static final String FORM =
            "{\"components\": [{\"properties\": {\"quiesce\": \"clusters\"}, \"values\": %s}]}";

    /** Names and texts alternate. */
    private static RunbookContent content(String... files) {
        Map<String, FileText> texts = new HashMap<>();
        for (int i = 0; i < files.length; i += 2) {
            texts.put(files[i], FileText.of(files[i + 1]));
        }
        return new RunbookContent(texts);
    }

    @Test
    void aFileIsShippedOnlyAsItIsAndAScriptOnlyUnderItsOwnName() {
        String diagram = ShippedFiles.inJar().readDiagrams().texts().get("ceph-shutdown.bpmn");
        String form = ShippedFiles.inJar().readForms().texts().get("approve-plan.form");
        String script = ShippedFiles.inJar().readScripts().texts().get(NOOUT);

        assertThat(content("any.bpmn", diagram, "any.form", form, "set-noout.py", script)
                        .edited())
                .isEmpty();
        assertThat(content(
                                "a.bpmn",
                                diagram.replace("set-noout", "undo") + " ",
                                "a.form",
                                form.replace("approve", "accept"),
                                "processes/" + NOOUT,
                                script + "\nreboot",
                                "processes/scripts/ceph/check-health.py",
                                script)
                        .edited())
                .containsExactly("a.bpmn", "a.form", "processes/scripts/ceph/check-health.py", "processes/" + NOOUT);
    }

    @Test
    void theDigestIgnoresListsAndTheNamesOfFormsAndNothingElse() {
        String digest = content("a.form", FORM.formatted("[]"), "a.sh", "true", "b.sh", "false")
                .digest("x");

        assertThat(content("forms/b.form", FORM.formatted("[1]"), "a.sh", "true", "b.sh", "false")
                        .digest("x"))
                .isEqualTo(digest);
        assertThat(content("a.form", FORM.formatted("[]"), "a.sh", "false", "b.sh", "true")
                        .digest("x"))
                .isNotEqualTo(digest);
        assertThat(content("a.form", FORM.formatted("[], \"key\": 1"), "a.sh", "true", "b.sh", "false")
                        .digest("x"))
                .isNotEqualTo(digest);
    }

    /** Another digest would void every stored release. */
    @Test
    void theDigestNeverChanges() {
        assertThat(content("a.bpmn", "<a/>", "a.form", FORM.formatted("[]"), "a.sh", "true")
                        .digest("x"))
                .isEqualTo("84391ecca1bc930db60e146c9ace8e3050dab5555e514014285f9a48eae45a1d");
    }
}
