package io.quiesce.steps.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.rules.model.RunbookStartVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartVariablesTest {

    private static final KnownRunbooks RUNBOOKS = OurRunbooks.with();

    private static final String RUNBOOK = "open-vstorage-shutdown";

    @Test
    void aLongBatchIsCutInTheBusinessKeyOnly() {
        StartVariables two = new StartVariables("c1", "r", false, Map.of("node", "a, b"));
        StartVariables many = new StartVariables("c1", "r", false, Map.of("node", "host,".repeat(99) + "last"));

        assertThat(two.businessKey()).isEqualTo("c1/a,b");
        assertThat(many.businessKey()).hasSize(255).endsWith("…");
        assertThat(many.nodes()).hasSize(100).endsWith("last");
    }

    @Test
    void fillsInWhatWasNotSaid() {
        StartVariables start =
                RUNBOOKS.checkStart(RUNBOOK, Map.of("cluster", "c1", "reason", "  power work "), Map.of());

        assertThat(start)
                .isEqualTo(new StartVariables(
                        "c1", "power work", false, Map.of("drainLimit", "PT30M", "powerOffBackend", "false")));
    }

    @Test
    void takesTheValuesOfAFormAndOfARequestAlike() {
        Map<String, Object> given =
                Map.of("cluster", "c1", "reason", "r", "drainLimit", "PT2H", "powerOffBackend", true);

        assertThat(settings(RUNBOOK, given))
                .containsEntry("drainLimit", "PT2H")
                .containsEntry("powerOffBackend", "true");
    }

    @Test
    void aCopyTakesTheVariablesOfItsOriginal() {
        Map<String, Object> given = Map.of("cluster", "c1", "reason", "r");

        assertThat(RUNBOOKS.checkStart(RUNBOOK + "-rack-9", given, Map.of()))
                .isEqualTo(RUNBOOKS.checkStart(RUNBOOK, given, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"open-vstorage-shutdowns", "open-vstorage", "shutdown", ""})
    void refusesARunbookIdThatMatchesNoOriginal(String runbook) {
        assertThatThrownBy(() -> RUNBOOKS.checkStart(runbook, Map.of("cluster", "c1", "reason", "r"), Map.of()))
                .isInstanceOf(RequestRefused.class)
                .hasMessageStartingWith("The runbook '" + runbook + "' is not one of open-vstorage-health-check, ")
                .hasMessageEndingWith(
                        ", and its id does not mark it as a copy of one, such as open-vstorage-health-check-….");
    }

    @Test
    void aRunbookOfAStackWithoutJavaTakesTheCommonVariables() {
        KnownRunbooks runbooks = OurRunbooks.with(new Cluster("site", Stack.called("plain"), List.of(), List.of()));
        Map<String, Object> given = Map.of("cluster", "site", "reason", "r");

        assertThat(runbooks.checkStart("plain-restart", given, Map.of()).settings())
                .isEqualTo(Map.of("drainLimit", "PT30M"));
        assertThat(runbooks.startOf("plain-restart"))
                .contains(new RunbookStartVariables(
                        Set.of("cluster", "reason"),
                        Set.of("planOnly", "drainLimit", "leaveOut", "node", "notBefore")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"other-restart", "open-vstorage-other"})
    void aStackWithoutJavaAdmitsNoRunbookOfAnotherStack(String runbook) {
        KnownRunbooks runbooks = OurRunbooks.with(new Cluster("site", Stack.called("plain"), List.of(), List.of()));

        assertThatThrownBy(() -> runbooks.checkStart(runbook, Map.of("cluster", "site", "reason", "r"), Map.of()))
                .isInstanceOf(RequestRefused.class);
    }

    @Test
    void someRunbooksNeedANode() {
        assertThat(RUNBOOKS.starts())
                .containsEntry(
                        "open-vstorage-restart",
                        new RunbookStartVariables(
                                Set.of("cluster", "reason"),
                                Set.of("planOnly", "drainLimit", "notBefore", "leaveOut")));
        assertThat(RUNBOOKS.starts().entrySet())
                .filteredOn(runbook -> runbook.getValue().required().contains("node"))
                .extracting(Map.Entry::getKey)
                .containsExactlyInAnyOrder(
                        "open-vstorage-stop-server",
                        "open-vstorage-reboot-node",
                        "vxvm-clean-leave",
                        "vxvm-stop-node",
                        "vxvm-reboot-node",
                        "vxvm-rejoin");
    }

    @Test
    void knowsTheShippedRunbooksThatNeedJava() throws IOException {
        Set<String> startable = new TreeSet<>();
        try (Stream<Path> files = Files.list(Path.of("processes"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".bpmn")).toList()) {
                if (!Files.readString(file).contains("camunda:isStartableInTasklist=\"false\"")) {
                    startable.add(String.valueOf(file.getFileName()).replace(".bpmn", ""));
                }
            }
        }

        // these two stacks have no Java, and the generic runbook and those of sites have no stack
        startable.removeIf(runbook -> runbook.matches("(ceph|hosts|generic|site)-.*"));
        assertThat(RUNBOOKS.ids()).isEqualTo(startable).isNotEmpty();
    }

    @Test
    void readsAnEmptyFieldAsNotSaid() {
        Map<String, Object> given = new HashMap<>(Map.of("cluster", "c1", "reason", "r", "drainLimit", " "));
        given.put("powerOffBackend", null);

        assertThat(settings(RUNBOOK, given))
                .containsEntry("drainLimit", "PT30M")
                .containsEntry("powerOffBackend", "false");
    }

    @Test
    void refusesAReasonThatIsTooLongToKeep() {
        refuses(RUNBOOK, Map.of("cluster", "c1", "reason", "x".repeat(2001)), "2001 characters, expected at most 2000");
    }

    /** The form does not check the format of the limit, so this message is the only feedback. */
    @ParameterizedTest
    @ValueSource(strings = {"P", "PT", "30", "30 fortnights", "P1H", "P1DT", "PT5M; reboot", "tomorrow"})
    void refusesALimitThatIsNoDurationAndSaysHowToWriteOne(String limit) {
        refuses(
                RUNBOOK,
                Map.of("cluster", "c1", "reason", "r", "drainLimit", limit),
                "(drainLimit) is '%s', expected a time such as 30 minutes, 2h or 1:30.".formatted(limit));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT30M", "PT2H", "PT1H30M", "PT45S", "P1D", "P1DT2H"})
    void takesALimitInDaysHoursMinutesAndSeconds(String limit) {
        assertThat(settings(RUNBOOK, Map.of("cluster", "c1", "reason", "r", "drainLimit", limit)))
                .containsEntry("drainLimit", Duration.parse(limit).toString());
    }

    @ParameterizedTest
    @CsvSource({"30m, PT30M", "48h, PT48H", "90s, PT1M30S", "30 minutes, PT30M", "1:30, PT1H30M"})
    void takesALimitAsPeopleWriteIt(String limit, String kept) {
        assertThat(settings(RUNBOOK, Map.of("cluster", "c1", "reason", "r", "drainLimit", limit)))
                .containsEntry("drainLimit", kept);
    }

    @Test
    void refusesANegativeLimit() {
        refuses(
                RUNBOOK,
                Map.of("cluster", "c1", "reason", "r", "drainLimit", "-PT1M"),
                "'-PT1M', expected 1 second to 7 days.");
    }

    @Test
    void refusesARunbookItDoesNotKnow() {
        refuses("make-coffee", Map.of(), "make-coffee");
    }

    @Test
    void needsTheServerThatIsStopped() {
        Map<String, Object> given = new HashMap<>(Map.of("cluster", "c1", "reason", "r"));
        refuses("open-vstorage-stop-server", given, "'node' is missing");

        given.put("node", "m1");

        assertThat(settings("open-vstorage-stop-server", given))
                .isEqualTo(Map.of("node", "m1", "vms", "stop", "drainLimit", "PT30M"));
    }

    @Test
    void refusesAnUnknownWordForVirtualMachines() {
        Map<String, Object> given = Map.of("cluster", "c1", "reason", "r", "node", "m1", "vms", "kill");

        refuses("open-vstorage-stop-server", given, "'vms' is 'kill', expected stop or refuse");
    }

    @Test
    void switchesServiceGroupsUnlessSomebodySaysOtherwise() {
        Map<String, Object> given = new HashMap<>(Map.of("cluster", "vx", "reason", "r", "node", "vx-3"));

        assertThat(settings("vxvm-clean-leave", given))
                .isEqualTo(Map.of("node", "vx-3", "serviceGroups", "switch", "drainLimit", "PT30M"));

        given.put("serviceGroups", "offline");

        assertThat(settings("vxvm-clean-leave", given)).containsEntry("serviceGroups", "offline");
    }

    @Test
    void refusesAnUnknownWordForServiceGroups() {
        Map<String, Object> given = Map.of("cluster", "vx", "reason", "r", "node", "vx-3", "serviceGroups", "evacuate");

        refuses("vxvm-clean-leave", given, "'serviceGroups' is 'evacuate', expected switch or offline");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vxvm-clean-leave", "vxvm-rejoin"})
    void needsTheNodeThatLeavesOrJoins(String runbook) {
        refuses(runbook, Map.of("cluster", "vx", "reason", "r", "node", " "), "'node' is missing");
    }

    @Test
    void aRejoinRefusesServiceGroupsBecauseTheLeaveRecordedThem() {
        Map<String, Object> given = new HashMap<>(Map.of("cluster", "vx", "reason", "r", "node", "vx-3"));

        assertThat(settings("vxvm-rejoin", given))
                .isEqualTo(Map.of("node", "vx-3", "drainLimit", "PT30M", "movedGroups", "return"));

        given.put("serviceGroups", "switch");

        refuses(
                "vxvm-rejoin",
                given,
                "does not know the variable 'serviceGroups'; it takes cluster, reason, drainLimit, movedGroups, node");
    }

    @Test
    void anAssessmentIsAboutAWholeCluster() {
        Map<String, Object> given = new HashMap<>(Map.of("cluster", "vx", "reason", "vx-3 has crashed"));

        assertThat(settings("vxvm-assess-recovery", given)).isEqualTo(Map.of("drainLimit", "PT30M"));

        given.put("node", "vx-3");

        refuses("vxvm-assess-recovery", given, "does not know the variable 'node'");
    }

    private static void refuses(String runbook, Map<String, Object> given, String sentence) {
        assertThatThrownBy(() -> RUNBOOKS.checkStart(runbook, given, Map.of()))
                .isInstanceOf(RequestRefused.class)
                .hasMessageContaining(sentence);
    }

    private static Map<String, String> settings(String runbook, Map<String, Object> given) {
        return RUNBOOKS.checkStart(runbook, given, Map.of()).settings();
    }
}
