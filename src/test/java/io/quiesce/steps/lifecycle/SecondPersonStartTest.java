package io.quiesce.steps.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook.Outline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecondPersonStartTest {

    private static final StepCatalogue STEPS = StepCatalogue.scan("io.quiesce.**.steps");

    /** The guard lets every shipped runbook pass without an approval. */
    @Test
    void ofTheShippedRunbooksOnlyTheHealthCheckChangesHostsWithoutAnApproval() {
        ShippedFiles jar = ShippedFiles.inJar();
        List<Runbook> shipped = Runbook.among(
                jar.readDiagrams().texts(),
                jar.readForms().texts(),
                jar.readScripts().texts());

        assertThat(shipped.stream()
                        .filter(SecondPersonStartTest::changesUnapproved)
                        .map(Runbook::id))
                .containsExactly("open-vstorage-health-check");
    }

    private static boolean changesUnapproved(Runbook runbook) {
        Map<String, FileText> files = new HashMap<>();
        runbook.resources().forEach((name, text) -> files.put(name, FileText.of(text)));
        Outline outline = DrawnRunbook.of(runbook.id(), files, Map.of(), STEPS).outline();
        return !outline.hasApproval() && SecondPersonStart.changesHosts(outline);
    }
}
