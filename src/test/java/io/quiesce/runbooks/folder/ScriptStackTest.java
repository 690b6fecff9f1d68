package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.DryDeployment;
import io.quiesce.runbooks.deploy.DeploymentCheck;
import io.quiesce.runbooks.rules.RunbookRules;
import io.quiesce.steps.lifecycle.KnownRunbooks;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptStackTest {

    private static final List<String> REQUIRED =
            List.of("status.sh", "may-stop.sh", "drain.py", "return", "healthy.sh");
    private static final List<String> ALL = Stream.concat(
                    REQUIRED.stream(), Stream.of("last.sh", "drained.sh", "close.sh", "open.sh", "stop.sh", "start.sh"))
            .toList();

    @TempDir
    Path folder;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private void stack(String name, List<String> scripts) throws IOException {
        write("scripts/%s/stack.yml".formatted(name), "title: My DB\n");
        for (String script : scripts) {
            write("scripts/%s/%s".formatted(name, script), "#!/bin/sh\n# Does its part.\ntrue\n");
        }
    }

    private FolderRunbooks found() throws IOException {
        return ShippedFiles.inJar().completing(FolderFiles.readAll(folder));
    }

    private Map<String, Runbook> runbooks() throws IOException {
        assertThat(found().faults()).isEmpty();
        return found().runbooks().stream()
                .map(FolderRunbook::runbook)
                .collect(Collectors.toMap(Runbook::id, runbook -> runbook));
    }

    private void assertPassEveryRule() throws IOException {
        Inventory inventory = new Inventory(List.of(new Cluster(
                "any",
                Stack.called("my-db"),
                InventoryFile.read(Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN)
                        .clusters()
                        .get(0)
                        .nodes(),
                List.of())));
        RunbookRules rules = new RunbookRules(
                StepCatalogue.scan("io.quiesce.**.steps"), inventory, new KnownRunbooks(List.of(), inventory));
        DryDeployment deployment = new DryDeployment(new DeploymentCheck(rules, ShippedFiles.inJar()), inventory);
        assertThat(runbooks().values()).flatMap(deployment::violations).isEmpty();
    }

    @Test
    void allScriptsYieldEightRunbooks() throws IOException {
        stack("my-db", ALL);

        assertThat(runbooks())
                .containsOnlyKeys(
                        "my-db-status",
                        "my-db-reboot-host",
                        "my-db-start-host",
                        "my-db-rolling-reboot",
                        "my-db-service-restart",
                        "my-db-rolling-restart",
                        "my-db-shutdown",
                        "my-db-restart");
        assertThat(runbooks().get("my-db-reboot-host").resources())
                .containsKeys(
                        "forms/my-db-reboot-host-start.form",
                        "processes/scripts/my-db/may-stop.sh",
                        "processes/scripts/my-db/drain.py");
        assertThat(runbooks().get("my-db-shutdown").resources().get("processes/my-db-shutdown.bpmn"))
                .contains("name=\"My DB: shut down cluster\"")
                .doesNotContain("STACK");
        assertPassEveryRule();
    }

    @Test
    void fiveScriptsYieldNoShutdownAndNoStepForTheOthers() throws IOException {
        stack("my-db", REQUIRED);

        assertThat(runbooks()).hasSize(5).doesNotContainKey("my-db-shutdown");
        assertThat(runbooks().get("my-db-reboot-host").resources().get("processes/my-db-reboot-host.bpmn"))
                .doesNotContain("\"Call_Drained\"");
        assertThat(runbooks().get("my-db-rolling-reboot").resources().get("processes/my-db-rolling-reboot.bpmn"))
                .doesNotContain("go last");
        assertPassEveryRule();
    }

    @ParameterizedTest
    @CsvSource({
        "healthy.sh, '',          The script healthy is missing",
        "open.sh,    '',          only one of the scripts close and open",
        "drained.sh, draind.sh,   Nothing would run scripts/my-db/draind.sh",
        "last.sh,    Last.sh,     Did you mean last?",
        "last.sh,    drain.sh,    both scripts/my-db/drain.py and scripts/my-db/drain.sh"
    })
    void aMissingOrMisspeltScriptRefusesTheWholeStack(String without, String added, String words) throws IOException {
        stack(
                "my-db",
                Stream.concat(ALL.stream(), Stream.of(added))
                        .filter(script -> !script.isEmpty() && !script.equals(without))
                        .toList());

        assertThat(found().runbooks()).isEmpty();
        assertThat(found().faults())
                .singleElement()
                .extracting(FolderRefusal::why)
                .asString()
                .contains(words);
    }

    @Test
    void aFileThatAScriptUsesMayHaveAnyName() throws IOException {
        stack("my-db", REQUIRED);
        write("scripts/my-db/state.sh", "true\n");
        write("scripts/my-db/status.sh", "# Checks.\n# uses: state.sh\n");

        assertThat(runbooks()).hasSize(5);
    }

    @Test
    void aTitleCannotBecomeMarkup() throws IOException {
        stack("my-db", REQUIRED);
        write("scripts/my-db/stack.yml", "title: '\"><x ${y}'\n");

        assertThat(found().runbooks()).isEmpty();
        assertThat(found().faults().toString()).contains("title");
    }

    @Test
    void aUsersDiagramWithTheSameIdWins() throws IOException {
        stack("my-db", ALL);
        String made = runbooks().get("my-db-restart").resources().get("processes/my-db-restart.bpmn");
        write("mine.bpmn", made.replace("Open cluster", "Open our way"));

        assertThat(runbooks()).hasSize(8);
        assertThat(runbooks().get("my-db-restart").resources().values())
                .anyMatch(text -> text.contains("Open our way"))
                .doesNotContain(made);
    }

    @Test
    void aSavedDiagramOfAShippedStackGetsItsScriptsAndItsForm() throws IOException {
        write("patroni-reboot-host.bpmn", RunbookFiles.diagramsInJar().texts().get("patroni-reboot-host.bpmn"));

        assertThat(runbooks()).containsOnlyKeys("patroni-reboot-host");
        assertThat(runbooks().get("patroni-reboot-host").resources())
                .containsKeys(
                        "forms/patroni-reboot-host-start.form",
                        "processes/patroni-drain-host.bpmn",
                        "processes/scripts/patroni/may-stop.py");
    }

    @Test
    void aUsersOwnStackOfAShippedNameGetsNothingFromOurs() throws IOException {
        write(
                "patroni-reboot-host.bpmn",
                Shipped.DIAGRAMS
                        .get("hosts-reboot-host.bpmn")
                        .replace("\"hosts-reboot-host\"", "\"patroni-reboot-host\""));

        assertThat(runbooks().get("patroni-reboot-host").resources().keySet())
                .noneMatch(name -> name.contains("scripts/"));
    }

    @Test
    void onlyCephsFolderAmongTheShippedOnesHasDiagramsOfItsOwn() {
        assertThat(ScriptStack.among(Shipped.SCRIPTS, Shipped.DIAGRAMS.values()))
                .extracting(ScriptStack::name, ScriptStack::faults)
                .containsExactly(tuple("pacemaker", List.of()), tuple("patroni", List.of()));
    }

    @Test
    void statusClosesOnlyWhatNoScriptPutsBack() throws IOException {
        stack("my-db", ALL);
        assertThat(clearedBy("my-db-status")).isEmpty();
        assertThat(clearedBy("my-db-restart")).contains("the node is drained").doesNotHaveDuplicates();

        Files.delete(folder.resolve("scripts/my-db/start.sh"));
        assertThat(clearedBy("my-db-status")).containsExactly("its services are stopped");
        assertThat(clearedBy("my-db-restart")).containsOnlyOnce("its services are stopped");
    }

    private List<String> clearedBy(String runbook) throws IOException {
        return Pattern.compile("name=\"clears\" value=\"([^\"]+)")
                .matcher(runbooks().get(runbook).resources().get("processes/%s.bpmn".formatted(runbook)))
                .results()
                .flatMap(found -> Stream.of(found.group(1).split(", ")))
                .toList();
    }
}
