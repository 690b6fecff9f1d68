package io.quiesce.runbooks.folder;

import static io.quiesce.runbooks.folder.Shipped.DIAGRAMS;
import static io.quiesce.runbooks.folder.Shipped.FORMS;
import static io.quiesce.runbooks.folder.Shipped.RUNBOOKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunbookTest {

    @Test
    void gathersARunbookWithAllItCallsAndShows() {
        assertThat(RUNBOOKS)
                .filteredOn(runbook -> runbook.id().equals("open-vstorage-shutdown"))
                .singleElement()
                .extracting(Runbook::resources, MAP)
                .containsKeys(
                        "processes/open-vstorage-shutdown.bpmn",
                        "processes/stop-virtual-machines.bpmn",
                        "processes/flush-volumes.bpmn",
                        "processes/power-off-nodes.bpmn",
                        "forms/open-vstorage-shutdown-start.form",
                        "forms/approve-plan.form",
                        "forms/confirm-force.form");
    }

    @Test
    void aCalledRunbookIsListedAfterItsCaller() {
        List<String> order = RUNBOOKS.stream().map(Runbook::id).toList();

        assertThat(order).endsWith("open-vstorage-health-check").contains("open-vstorage-restart");
        assertThat(RUNBOOKS)
                .filteredOn(runbook -> runbook.processes().contains("open-vstorage-health-check"))
                .extracting(Runbook::id)
                .containsExactly("open-vstorage-reboot-node", "open-vstorage-restart", "open-vstorage-health-check");
    }

    @Test
    void aPoolThatIsOnlyDrawnToBeReadMayStandFirst() {
        String file = "vxvm-assess-recovery.bpmn";
        Map<String, String> diagrams = Shipped.edited(
                DIAGRAMS,
                file,
                text -> text.replaceFirst(
                        "<bpmn:process ", "<bpmn:process id=\"vendor\" isExecutable=\"false\" /><bpmn:process "));

        assertThat(Runbook.among(diagrams, FORMS, Shipped.SCRIPTS))
                .filteredOn(runbook -> runbook.id().equals("vxvm-assess-recovery"))
                .singleElement()
                .satisfies(runbook -> assertThat(brokenRules(runbook)).isEmpty());
    }

    @Test
    void leavesToTheCheckToSayWhichProcessIsMissing() {
        Map<String, String> alone = Map.of("open-vstorage-shutdown.bpmn", DIAGRAMS.get("open-vstorage-shutdown.bpmn"));

        assertThat(Runbook.among(alone, FORMS, Shipped.SCRIPTS))
                .singleElement()
                .satisfies(runbook -> assertThat(brokenRules(runbook)).containsOnly(Rule.MISSING_PROCESS));
    }

    @Test
    void leavesToTheCheckToSayWhichFormIsMissing() {
        assertThat(Runbook.among(DIAGRAMS, Map.of(), Shipped.SCRIPTS))
                // a status runbook has no form
                .filteredOn(runbook -> !runbook.id().endsWith("-status"))
                .isNotEmpty()
                .extracting(runbook -> Shipped.broken(runbook.resources()))
                .allSatisfy(
                        broken -> assertThat(broken).extracting(Violation::rule).containsOnly(Rule.MISSING_FORM));
    }

    @Test
    void takesADiagramThatCannotBeReadForARunbookOfItsOwn() {
        Map<String, String> diagrams = new TreeMap<>(DIAGRAMS);
        diagrams.put("scribble.bpmn", "<bpmn");

        assertThat(Runbook.among(diagrams, FORMS, Shipped.SCRIPTS))
                .hasSize(RUNBOOKS.size() + 1)
                .filteredOn(runbook -> runbook.id().equals("scribble.bpmn"))
                .singleElement()
                .satisfies(runbook -> assertThat(brokenRules(runbook)).containsExactly(Rule.UNREADABLE_FILE));
    }

    private static Stream<Rule> brokenRules(Runbook runbook) {
        return Shipped.broken(runbook.resources()).stream().map(Violation::rule);
    }
}
