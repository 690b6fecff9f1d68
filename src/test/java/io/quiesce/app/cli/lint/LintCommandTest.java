package io.quiesce.app.cli.lint;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Session;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LintCommandTest {

    @TempDir
    private Path folder;

    @Test
    void ourOwnDiagramsAndFormsAreClean() {
        Session lint = Session.of("lint", ".", "--json");

        assertThat(lint.exitCode()).as(lint.out()).isZero();
        assertThat(lint.json().path("runbooks"))
                .extracting(JsonNode::asText)
                .containsAll(Shipped.RUNBOOKS.stream().map(Runbook::id).toList())
                .contains("patroni-rolling-reboot", "pacemaker-shutdown");
    }

    @Test
    void findsSyntaxErrorsInScriptsWithoutRunningThem() throws IOException {
        Path checks = Files.createDirectories(folder.resolve("scripts/checks"));
        Path ran = folder.resolve("ran");
        Files.writeString(checks.resolve("open.sh"), "touch %s\nif true; then\n".formatted(ran));
        Files.writeString(checks.resolve("array.sh"), "#!/bin/bash\nall=(a b)\ncase $1 in @(a|b)) ;; esac\n");
        Files.writeString(
                checks.resolve("main.py"), "#!/usr/bin/python3\n# uses: lib.py\nopen('%s', 'w')\n".formatted(ran));
        Files.writeString(checks.resolve("lib.py"), "print('é')\ndef broken(:\n");
        Files.writeString(checks.resolve("other.pl"), "#!/usr/bin/perl\nif (1) {\n");

        Session lint = Session.of("lint", folder.toString());

        assertThat(lint.exitCode()).isEqualTo(1);
        assertThat(lint.out())
                .contains(
                        "checks/open.sh has a syntax error", "checks/lib.py has a syntax error: line 2", "Errors: 2.");
        assertThat(ran).doesNotExist();
    }

    @Test
    void shippedPhasesFormsAndScriptsCountAsDeployed() throws IOException {
        copy("ceph-shutdown", "ceph-shutdown-mine", "mine.bpmn");

        Session lint = Session.of("lint", folder.toString());

        assertThat(lint.exitCode()).as(lint.out()).isZero();
        assertThat(lint.out()).contains("Runbooks checked: 1. No errors.");
    }

    @Test
    void namesFileAndElementForRulesAndForTheEnginesParser() throws IOException {
        edit(copy("hosts-shutdown", "hosts-a", "a.bpmn"), "${surveyHosts}", "${surveyHost}");
        edit(
                copy("hosts-shutdown", "hosts-b", "processes/b.bpmn"),
                " default=\"Flow_PlanApproved_PlanWasRejected\"",
                " default=\"Flow_PlanApproved_RenewOldPlan\"");
        edit(
                copy("hosts-shutdown", "hosts-c", "c.bpmn"),
                "name=\"result\" value=\"good\"",
                "name=\"sets\" value=\"x\"");
        Files.writeString(folder.resolve("d.bpmn"), "<bpmn:definitions");

        Session lint = Session.of("lint", folder.toString(), "--json");

        assertThat(lint.exitCode()).isEqualTo(1);
        assertThat(places(lint))
                .contains(
                        "a.bpmn Task_SurveyHosts unknown-step",
                        "processes/b.bpmn Gateway_PlanApproved refused-by-engine",
                        "c.bpmn  refused-by-engine",
                        "d.bpmn  unreadable-file");
    }

    @Test
    void blamesTheEditorsBoxesForAnOrderThatBreaksAShippedPhase() throws IOException {
        Path mine = copy("open-vstorage-shutdown", "open-vstorage-shutdown-mine", "mine.bpmn");
        edit(mine, "Ref=\"Call_FlushVolumes\"", "Ref=\"swapped\"");
        edit(mine, "Ref=\"Call_StopVirtualMachines\"", "Ref=\"Call_FlushVolumes\"");
        edit(mine, "Ref=\"swapped\"", "Ref=\"Call_StopVirtualMachines\"");

        Session lint = Session.of("lint", folder.toString(), "--json");

        assertThat(places(lint)).containsExactly("mine.bpmn Call_PowerOffExtras step-too-early");
        assertThat(lint.out())
                .contains("'Flush volumes' must follow 'Stop virtual machines'", "'Power off extra nodes'")
                .doesNotContain("proceed");
    }

    @Test
    void blamesAnEditedPhaseForWhatAShippedOneThenLacks() throws IOException {
        Path mine = copy("stop-virtual-machines", "stop-virtual-machines", "stop-virtual-machines.bpmn");
        Files.writeString(
                mine,
                Files.readString(mine)
                        .replaceFirst(
                                "(sourceRef=\"Start_StopRequested\" targetRef=\")\\w+",
                                "$1End_VirtualMachinesStopped"));
        copy("open-vstorage-shutdown", "open-vstorage-shutdown", "open-vstorage-shutdown.bpmn");

        Session lint = Session.of("lint", folder.toString(), "--json");

        assertThat(places(lint))
                .contains("stop-virtual-machines.bpmn stop-virtual-machines step-too-early")
                .allMatch(place -> place.startsWith("stop-virtual-machines.bpmn "));
    }

    @Test
    void findsMissingScriptsAndFormsThatNobodyUses() throws IOException {
        Path diagram = copy("ceph-shutdown", "ceph-mine", "mine.bpmn");
        Files.writeString(diagram, Files.readString(diagram).replaceFirst(">scripts/ceph/", ">scripts/gone/"));
        Files.writeString(folder.resolve("lonely.form"), "{\"id\": \"lonely\", \"components\": []}");

        Session lint = Session.of("lint", folder.toString());

        assertThat(lint.exitCode()).isEqualTo(1);
        assertThat(lint.out())
                .containsPattern("mine.bpmn, \\w+ \\[unusable-script]")
                .contains("The file lonely.form");
    }

    @Test
    void findsAFaultInTheDescriptionOfAStack() throws IOException {
        copy("hosts-shutdown", "shop-shutdown", "shop.bpmn");
        Path scripts = Files.createDirectories(folder.resolve("scripts/shop"));
        Files.writeString(scripts.resolve("stack.yml"), "title: Shop\npakages: [shop-*]\n");

        Session lint = Session.of("lint", folder.toString());

        assertThat(lint.exitCode()).isEqualTo(1);
        assertThat(lint.out()).contains("stack.yml", "line 2", "pakages");
    }

    @Test
    void findsADescriptionOfAStackThatProtectsNothingForLackOfARunbook() throws IOException {
        copy("ceph-shutdown", "ceph-mine", "mine.bpmn");
        Path scripts = Files.createDirectories(folder.resolve("scripts/shop"));
        Files.writeString(scripts.resolve("stack.yml"), "packages: [shop-*]\n");

        Session lint = Session.of("lint", folder.toString());

        assertThat(lint.exitCode()).isEqualTo(1);
        assertThat(lint.out()).contains("scripts/shop/");
    }

    @Test
    void checksStacksAndNodesOnlyAgainstAnInventory() throws IOException {
        edit(copy("hosts-shutdown", "hosts-a", "a.bpmn"), "sourceExpression=\"all\"", "sourceExpression=\"db\"");
        copy("ceph-shutdown", "ceph-b", "b.bpmn");
        Path inventory = Files.writeString(
                folder.resolve("inventory.yml"),
                "quiesce: {clusters: [{name: web, stack: hosts, nodes: [{name: w, address: 127.0.0.1}]}]}");

        assertThat(places(Session.of("lint", folder.toString(), "--json"))).isEmpty();
        assertThat(places(Session.of("lint", folder.toString(), "--json", "--inventory", inventory.toString())))
                .contains("b.bpmn ceph-b unknown-runbook")
                .anyMatch(place -> place.matches("a.bpmn \\w+ unknown-nodes"));
    }

    private void stack(String... scripts) throws IOException {
        Path stack = Files.createDirectories(folder.resolve("scripts/shop"));
        Files.writeString(stack.resolve("stack.yml"), "title: Shop\n");
        for (String script : scripts) {
            Files.writeString(stack.resolve(script + ".sh"), "# Does its work.\necho Done.\n");
        }
    }

    @Test
    void refusesAStackWithAMisspeltScript() throws IOException {
        stack("status", "may-stop", "drain", "retrun", "healthy");

        Session lint = Session.of("lint", folder.toString());

        assertThat(lint.exitCode()).isEqualTo(1);
        assertThat(lint.out()).contains("scripts/shop/retrun.sh. Did you mean return?", "The script return is missing");
    }

    @Test
    void aSavedDiagramOfAStackIsCleanAndIsNeverOverwritten() throws IOException {
        stack("status", "may-stop", "drain", "return", "healthy");

        assertThat(Session.of("diagram", "shop-reboot-host", folder.toString()).exitCode())
                .isZero();
        Path saved = folder.resolve("shop-reboot-host.bpmn");
        edit(saved, "Shop: reboot one host", "Shop: my reboot");

        assertThat(Session.of("lint", folder.toString()).out()).contains("Runbooks checked: 5. No errors.");
        assertThat(Session.of("diagram", "shop-reboot-host", folder.toString()).exitCode())
                .isEqualTo(1);
        assertThat(saved).content().contains("Shop: my reboot");
    }

    @Test
    void aDiagramComesWithTheTemplatesAndKeepsEditedOnes() throws IOException {
        Path template = Path.of(".camunda/element-templates/1-shared.json");

        Session.of("diagram", "hosts-shutdown", folder.toString());

        assertThat(folder.resolve(template)).hasSameTextualContentAs(template);
        assertThat(folder.resolve(template).getParent().toFile().list())
                .containsExactlyInAnyOrder(template.getParent().toFile().list());

        Files.writeString(folder.resolve(template), "[]");

        assertThat(Session.of("diagram", "hosts-restart", folder.toString()).out())
                .contains("Kept the templates");
        assertThat(folder.resolve(template)).hasContent("[]");
    }

    @Test
    void aFolderWithoutRunbooksIsNotClean() {
        assertThat(Session.of("lint", folder.toString()).exitCode()).isEqualTo(1);
        assertThat(Session.of("lint", folder.resolve("none").toString()).exitCode())
                .isEqualTo(2);
    }

    private Path copy(String original, String id, String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(
                file,
                Files.readString(Path.of("processes", original + ".bpmn"))
                        .replace('"' + original + '"', '"' + id + '"'));
    }

    private static void edit(Path file, String from, String to) throws IOException {
        assertThat(file).content().contains(from);
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private static List<String> places(Session lint) {
        List<String> places = new ArrayList<>();
        for (JsonNode one : lint.json().required("violations")) {
            places.add(String.join(
                    " ",
                    one.path("file").asText(),
                    one.path("element").asText(),
                    one.path("rule").asText()));
        }
        return places;
    }
}
