package io.quiesce.steps.planning;

import static io.quiesce.steps.planning.PlanFixtures.TEST_OVS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.WholePlan;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.preflight.DiagramPreflightResult;
import io.quiesce.steps.preflight.DrawnPlanner;
import io.quiesce.steps.support.LeaveOut;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrawnPlanTest {

    private static DrawnAction command(String name, Map<String, String> inputs, String... when) {
        return PlanFixtures.act(
                name, "runCommand", inputs, new Placement(List.of(when), List.of(), List.of(), false, false));
    }

    private static DrawnPlan plan(DrawnAction... acts) {
        return without("", acts);
    }

    private static DrawnPlan without(String leftOut, DrawnAction... acts) {
        return DrawnPlanner.plan(
                List.of(acts),
                PlanFixtures.scope(TEST_OVS, Map.of("node", "n2", LeaveOut.SETTING, leftOut)),
                Map.of("pool", List.of("a b"), "disks", List.of("c", "d")));
    }

    @Test
    void listsEachCommandWithItsNodesAndItsLine() {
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
                .extracting(DrawnRow::kind, DrawnRow::where, row -> row.description())
                .containsExactly(
                        tuple(StepKind.read, "n1, n2, n3", "Look: read-only: count (Keep the answer as = osds)"),
                        tuple(
                                StepKind.change,
                                "n1, n2, n3, one after the other",
                                "Stop: stop 'a b' ‹osds, from 'Look'› ‹node› (only if: Any left? yes; Sure? yes)"),
                        tuple(StepKind.change, "n2", "Set: set"));
    }

    @Test
    void leavesOutNodesAndSaysWhatThatMeans() {
        DrawnAction all = command("Stop", Map.of("nodes", "all", "command", "stop", "acts", "yes"));
        DrawnAction one = command("Sync", Map.of("nodes", "n1", "command", "sync", "acts", "yes"));
        DrawnAction read = command("Look", Map.of("nodes", "master", "command", "count", "keepAs", "osds"));

        DrawnPlan plan = without("n1", all, one, read);

        assertThat(plan.rows())
                .singleElement()
                .satisfies(row -> assertThat(row.nodes()).containsExactly("n2", "n3"));
        assertThat(plan.findings())
                .filteredOn(finding -> !finding.subject().equals("n1"))
                .extracting(Finding::subject, Finding::severity)
                .containsExactlyInAnyOrder(
                        tuple("Sync", FindingSeverity.INFORMS), tuple("Look", FindingSeverity.BLOCKS));
    }

    @Test
    void blocksWhatCouldNotBeCarriedOut() {
        assertThat(plan(
                                command("A", Map.of("nodes", "all", "command", "stop {{pools}}", "acts", "yes")),
                                command("B", Map.of("nodes", "mon", "command", "stop", "acts", "yes")))
                        .findings())
                .hasSize(2)
                .allMatch(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .satisfiesExactly(
                        finding -> assertRefusal(finding, DiagramCode.INVALID_COMMAND, "'stop {{pools}}'", "'pools'"),
                        finding -> assertRefusal(finding, DiagramCode.INVALID_NODES, "no node 'mon'"));
    }

    @Test
    void blocksWhereSeveralValuesAreAPartOfAnArgument() {
        assertThat(plan(command("A", Map.of("nodes", "all", "command", "stop --pools={{disks}}", "acts", "yes")))
                        .findings())
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(FindingSeverity.BLOCKS);
                    assertRefusal(finding, DiagramCode.INVALID_COMMAND, "'disks' has 2 values");
                });
    }

    @Test
    void findsAMisspeltNameInALineThatOnlyReadsToo() {
        DrawnAction read = command("Read", Map.of("nodes", "all", "command", "count {{pol}}"));
        DrawnAction checked = command(
                "Stop",
                Map.of(
                        "nodes", "all",
                        "command", "stop",
                        "acts", "yes",
                        "before", "may {{pol}}",
                        "after", "is {{pol}}"));
        DrawnAction wait =
                PlanFixtures.act("Wait", "sampleCommand", Map.of("nodes", "all", "command", "left {{pol}} {{each}}"));

        assertThat(plan(read, checked, wait).findings())
                .allMatch(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .extracting(Finding::subject)
                .containsExactly("Read", "Stop", "Stop", "Wait");
    }

    @Test
    void listsTheChecksAroundACommandUncutAndWithTheirNodes() {
        String longCheck = "x".repeat(400) + " && ok-to-stop";
        DrawnAction stop = command(
                "Stop",
                Map.of(
                        "nodes", "n2, n3",
                        "command", "stop",
                        "acts", "yes",
                        "before", longCheck + " {{each}}",
                        "after", "is-back {{pool}}",
                        "askOn", "n1, n2"));

        assertThat(plan(stop).rows())
                .extracting(DrawnRow::kind, DrawnRow::where, DrawnRow::what)
                .containsExactly(
                        tuple(StepKind.check, "one of n1, n2", longCheck + " ‹node›"),
                        tuple(StepKind.change, "n2, n3", "stop"),
                        tuple(StepKind.check, "one of n1, n2", "is-back 'a b'"));
    }

    @Test
    void listsTheCheckThatACallRunsBeforeItsCommand() {
        DrawnAction act = PlanFixtures.act(
                "Stop", "actByCommand", Map.of("nodes", "all", "command", "stop", "before", "ok-to-stop"));

        assertThat(plan(act).rows()).extracting(DrawnRow::what).containsExactly("ok-to-stop", "stop");
    }

    @Test
    void blocksAValueThatASecondShellWouldRun() {
        assertThat(plan(command("Log", Map.of("nodes", "all", "command", "sh -c 'echo '{{pool}}")))
                        .findings())
                .extracting(Finding::subject, Finding::severity)
                .containsExactly(tuple("Log", FindingSeverity.BLOCKS));
    }

    @Test
    void listsTheLinesOfTheApplications() {
        Cluster cluster = new Cluster(
                "c",
                TEST_OVS.stack(),
                TEST_OVS.nodes(),
                List.of(),
                List.of(new Application("db", "db up", "db halt", "db start", Optional.empty(), Optional.empty())));
        List<DrawnAction> acts = List.of(
                PlanFixtures.act("Halt", "haltApplications", Map.of("nodes", "all")),
                PlanFixtures.act("Start", "startApplications", Map.of("nodes", "all")));

        List<DrawnRow> rows =
                DrawnPlanner.plan(acts, PlanFixtures.whole(cluster), Map.of()).rows();

        assertThat(rows)
                .extracting(DrawnRow::what)
                .containsExactly(
                        "db (db up)",
                        "halt what runs of: db (db halt)",
                        "db (db up)",
                        "start the applications that an earlier run has halted, of: db (db start)");
    }

    @Test
    void doesNotAnnounceAnApplicationOnNodesWhereItMayNotRun() {
        List<String> nodes = TEST_OVS.nodeNames();
        Application db =
                new Application("db", "up", "halt", "start", Optional.of(Set.of(nodes.get(0))), Optional.empty());
        Cluster cluster = new Cluster("c", TEST_OVS.stack(), TEST_OVS.nodes(), List.of(), List.of(db));
        PlanView empty = new PlanView("", "", "", "", null, null, List.of(), List.of(), null, null);
        List<DrawnAction> halts = List.of(
                PlanFixtures.act("Here", "haltApplications", Map.of("nodes", nodes.get(0))),
                PlanFixtures.act("Elsewhere", "haltApplications", Map.of("nodes", nodes.get(1))));

        DrawnPlan plan = DrawnPlanner.plan(halts, PlanFixtures.whole(cluster), Map.of());

        assertThat(DrawnPlanView.addTo(empty, plan).steps())
                .extracting(PlanRow::node)
                .containsOnly(nodes.get(0));
    }

    @Test
    void namesTheNodesOfAnApplicationThatMayRunOnSomeOnly() {
        Application db =
                new Application("db", "up", "halt", "start", Optional.of(Set.of("n2", "n1")), Optional.empty());
        Cluster cluster = new Cluster("c", TEST_OVS.stack(), TEST_OVS.nodes(), List.of(), List.of(db));
        DrawnAction halt = PlanFixtures.act("Halt", "haltApplications", Map.of("nodes", "all"));

        assertThat(DrawnPlanner.plan(List.of(halt), PlanFixtures.whole(cluster), Map.of())
                        .rows())
                .extracting(DrawnRow::what)
                .containsExactly("db on n1, n2 (up)", "halt what runs of: db on n1, n2 (halt)");
    }

    @ParameterizedTest
    @CsvSource({
        "runCommand, command, look || true",
        "runCommand, exitCodes, '0, 1'",
        "runCommand, onFailure, note",
        "runCommand, within, PT2S",
        "runCommand, answer, lines",
        "runCommand, acts, yes",
        "runCommand, after, check",
        "sampleCommand, left, lines",
        "sampleCommand, ask, first",
        "sampleCommand, errorOutput, harmless",
        "sampleCommand, nodes, n1"
    })
    void everyInputShowsInThePlanAndInItsFingerprint(String bean, String input, String value) {
        Map<String, String> inputs = new HashMap<>(Map.of("nodes", "all", "command", "look"));
        WholePlan before = whole(PlanFixtures.act("Look", bean, inputs));
        inputs.put(input, value);
        WholePlan after = whole(PlanFixtures.act("Look", bean, inputs));

        assertThat(after.hash()).isNotEqualTo(before.hash());
        assertThat(after.actions()).isNotEqualTo(before.actions());
    }

    @Test
    void aPowerStepPlansThePowerOfEachNodeUnlessItHandlesAnEvent() {
        Placement onAbort = new Placement(List.of("abort"), List.of(), List.of(), false, true);

        WholePlan plan = whole(
                PlanFixtures.act("Off", "shutDownHosts", Map.of("nodes", "n1, n2")),
                PlanFixtures.act("On", "switchOnHosts", Map.of("nodes", "n3")),
                PlanFixtures.act("Undo", "switchOnHosts", Map.of("nodes", "n1"), onAbort));

        assertThat(plan.actions())
                .filteredOn(act -> act.power() != null)
                .extracting(PlannedAction::where, PlannedAction::power)
                .containsExactly(
                        tuple("n1", PlannedPower.OFF), tuple("n2", PlannedPower.OFF), tuple("n3", PlannedPower.ON));
    }

    private static WholePlan whole(DrawnAction... acts) {
        return new WholePlan(
                new DiagramPreflightResult("test-ovs", false, List.of()),
                plan(acts).rows());
    }

    private static void assertRefusal(Finding finding, DiagramCode code, String... named) {
        assertThat(finding.code()).isEqualTo(code.id());
        assertThat(finding.values().get("reason")).singleElement().asString().contains(named);
    }
}
