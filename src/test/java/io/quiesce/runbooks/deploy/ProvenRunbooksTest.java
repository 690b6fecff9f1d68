package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.inventory.BuiltInStacks;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.DryDeployment;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.rules.RunbookRules;
import io.quiesce.steps.lifecycle.KnownRunbooks;
import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the list, provided that each runbook passes every rule. */
class ProvenRunbooksTest {

    private static final Path LIST = Path.of("src/main/resources", ProvenRunbooks.RESOURCE);
    private static final Map<String, String> SHUTDOWN = Shipped.runbook("hosts-shutdown");

    @Test
    void theListHasExactlyTheShippedRunbooksAndEachPassesEveryRule() throws IOException {
        List<Runbook> runbooks = Runbook.among(
                RunbookFiles.diagramsInJar().texts(), RunbookFiles.formsInJar().texts(), RunbookFiles.scriptsInJar());
        Inventory noNodes = new Inventory(List.of());
        RunbookRules rules = new RunbookRules(
                StepCatalogue.ofProduct(), noNodes, new KnownRunbooks(BuiltInStacks.declared(), withEachStack()));
        // the method reference hides the short check, which a runbook on the list would get
        DryDeployment deployment =
                new DryDeployment(new DeploymentCheck(rules::violations, ShippedFiles.inJar()), noNodes);
        assertThat(runbooks).flatMap(deployment::violations).isEmpty();
        List<String> lines = runbooks.stream()
                .sorted(Comparator.comparing(Runbook::id))
                .map(runbook -> ProvenRunbooks.digest(
                                Shipped.submission(runbook.resources()).files()) + " " + runbook.id())
                .toList();

        Generated.assertCurrent(LIST, String.join("\n", lines) + "\n");
    }

    private static Inventory withEachStack() {
        return new Inventory(
                Stream.of("ceph", "generic", "hosts", "pacemaker", "patroni")
                        .map(stack -> new Cluster(stack, Stack.called(stack), List.of(), List.of()))
                        .toList(),
                List.of(new Site("site", List.of(), Schedule.NONE, Optional.empty())));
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
