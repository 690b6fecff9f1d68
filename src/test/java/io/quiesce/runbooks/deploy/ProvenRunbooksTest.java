package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.DryDeployment;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates the list, provided that each runbook passes every rule. */
class ProvenRunbooksTest {

    private static final Path LIST = Path.of("src/main/resources", ProvenRunbooks.RESOURCE);
    private static final Map<String, String> SHUTDOWN = Shipped.runbook("hosts-shutdown");

    @Test
    void theListHasExactlyTheShippedRunbooksAndEachPassesEveryRule() throws IOException {
        DryDeployment deployment =
                new DryDeployment(new DeploymentCheck(Shipped::broken, ShippedFiles.inJar()), new Inventory(List.of()));
        assertThat(Shipped.RUNBOOKS).flatMap(deployment::violations).isEmpty();
        List<String> lines = Shipped.RUNBOOKS.stream()
                .sorted(Comparator.comparing(Runbook::id))
                .map(runbook -> ProvenRunbooks.digest(
                                Shipped.submission(runbook.resources()).files()) + " " + runbook.id())
                .toList();

        Generated.assertCurrent(LIST, String.join("\n", lines) + "\n");
    }

    @Test
    void aChangedAddedOrMissingFileIsNotProven() {
        assertThat(ProvenRunbooks.includes(Shipped.submission(SHUTDOWN).files()))
                .isTrue();

        for (String file : SHUTDOWN.keySet()) {
            Map<String, String> added = new HashMap<>(SHUTDOWN);
            added.put("copy/" + file, SHUTDOWN.get(file));
            assertThat(List.of(
                            Shipped.edited(SHUTDOWN, file, text -> text.replaceFirst("e", "E")),
                            Shipped.without(SHUTDOWN, file),
                            added))
                    .as(file)
                    .noneMatch(files ->
                            ProvenRunbooks.includes(Shipped.submission(files).files()));
        }
    }
}
