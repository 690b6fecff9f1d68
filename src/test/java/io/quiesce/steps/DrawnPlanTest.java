package io.quiesce.steps;

import static io.quiesce.steps.PlanFixtures.TEST_OVS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.plan.Finding;
import io.quiesce.plan.FindingSeverity;
import io.quiesce.runbooks.rules.DrawnAct;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DrawnPlanTest {

    private static DrawnAct command(String name, Map<String, String> inputs, String... when) {
        return new DrawnAct(
                "x",
                "Task_" + name,
                name,
                "runCommand",
                inputs,
                new DrawnAct.ReachConditions(List.of(when), false),
                List.of("Look"));
    }

    private static DrawnPlan plan(DrawnAct... acts) {
        return without("", acts);
    }

    private static DrawnPlan without(String leftOut, DrawnAct... acts) {
        return DrawnPlanner.plan(
                List.of(acts),
                PlanFixtures.scope(TEST_OVS, Map.of("node", "n2", LeaveOut.SETTING, leftOut)),
                Map.of("pool", List.of("a b"), "disks", List.of("c", "d")));
    }

    @Test
    void tellsEachCommandThatChangesSomethingWithItsNodesAndItsLine() {
        DrawnPlan plan = plan(
                command("Look", Map.of("nodes", "all", "command", "count", "keepAs", "osds")),
                command(
                        "Stop",
                        Map.of(
                                "nodes", "all",
                                "command", "stop {{pool}} {{osds}} {{each}}",
                                "acts", "yes",
                                "atOnce", "1"),
                        "Any left? yes",
                        "Sure? yes"),
                command("Set", Map.of("nodes", "node", "command", "set", "acts", "yes", "atOnce", "any")));

        assertThat(plan.findings()).isEmpty();
        assertThat(plan.rows())
                .containsExactly(
                        new DrawnRow(
                                "x/Task_Stop",
                                "Stop",
                                List.of("n1", "n2", "n3"),
                                "1",
                                "stop 'a b' ‹osds, from 'Look'› ‹node›",
                                "Any left? yes; Sure? yes",
                                false,
                                "Look"),
                        new DrawnRow("x/Task_Set", "Set", List.of("n2"), "any", "set", "", false, "Look"));
        assertThat(plan.rows()).extracting(DrawnRow::where).containsExactly("n1, n2, n3, one after the other", "n2");
    }

    @Test
    void leavesOutNodesAndSaysWhatThatMeans() {
        DrawnAct all = command("Stop", Map.of("nodes", "all", "command", "stop", "acts", "yes"));
        DrawnAct one = command("Sync", Map.of("nodes", "n1", "command", "sync", "acts", "yes"));
        DrawnAct read = command("Look", Map.of("nodes", "master", "command", "count", "keepAs", "osds"));

        DrawnPlan plan = without("n1", all, one, read);

        assertThat(plan.rows()).singleElement().satisfies(row -> assertThat(row.nodes())
                .containsExactly("n2", "n3"));
        assertThat(plan.findings())
                .extracting(Finding::subject, Finding::severity)
                .containsExactlyInAnyOrder(
                        tuple("Sync", FindingSeverity.INFORMS),
                        tuple("Look", FindingSeverity.BLOCKS),
                        tuple("n1", FindingSeverity.NEEDS_CONSENT));
    }

    @Test
    void blocksWhatCouldNotBeCarriedOut() {
        assertThat(plan(
                                command("A", Map.of("nodes", "all", "command", "stop {{pools}}", "acts", "yes")),
                                command("B", Map.of("nodes", "mon", "command", "stop", "acts", "yes")))
                        .findings())
                .hasSize(2)
                .allMatch(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .extracting(Finding::text)
                .satisfiesExactly(
                        text -> assertThat(text).contains("'stop {{pools}}', and there is no value for 'pools'"),
                        text -> assertThat(text).contains("no node 'mon'"));
    }

    @Test
    void blocksWhereSeveralValuesAreAPartOfAnArgument() {
        assertThat(plan(command("A", Map.of("nodes", "all", "command", "stop --pools={{disks}}", "acts", "yes")))
                        .findings())
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(FindingSeverity.BLOCKS);
                    assertThat(finding.text()).contains("'disks' has 2 values and is only a part of an argument");
                });
    }

    @Test
    void findsAMisspeltNameInALineThatOnlyReadsToo() {
        DrawnAct read = command("Read", Map.of("nodes", "all", "command", "count {{pol}}"));
        DrawnAct checked = command(
                "Stop",
                Map.of(
                        "nodes", "all",
                        "command", "stop",
                        "acts", "yes",
                        "before", "may {{pol}}",
                        "after", "is {{pol}}"));
        DrawnAct wait =
                PlanFixtures.act("Wait", "sampleCommand", Map.of("nodes", "all", "command", "left {{pol}} {{each}}"));

        assertThat(plan(read, checked, wait).findings())
                .allMatch(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .extracting(Finding::subject)
                .containsExactly("Read", "Stop", "Stop", "Wait");
    }

    @Test
    void tellsTheChecksAroundACommand() {
        assertThat(plan(command(
                                "Stop",
                                Map.of(
                                        "nodes", "all",
                                        "command", "stop",
                                        "acts", "yes",
                                        "before", "may-go {{each}}",
                                        "after", "is-back {{pool}}")))
                        .rows())
                .extracting(DrawnRow::what)
                .containsExactly("stop, if 'may-go ‹node›' exits 0, then wait until 'is-back 'a b'' exits 0");
    }
}
