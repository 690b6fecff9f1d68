package io.quiesce.run.gate;

import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.ScriptCall;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.planning.DrawnActions;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.PlanFixtures;
import io.quiesce.steps.preflight.DrawnPlanner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The planner, the node selection and the placeholders may all be wrong. The gate trusts none of them. */
class PlanCheckTest {

    private static final String RUN = "run of test-ovs";
    private static final String STOP = "stop {{pool}} {{osds}}";
    private static final Duration DEADLINE = Duration.ofSeconds(1);

    private final BmcsInMemory kept = new BmcsInMemory();
    private final Plans plans = kept.plans();

    private String planHash = "";
    private String stop = STOP;
    private ScriptFiles scripts = ScriptFiles.NONE;

    /** What the planner makes of the cluster's values. */
    private Map<String, List<String>> values = Map.of("pool", List.of("a"));

    private final DrawnActions drawn = run -> DrawnPlanner.plan(
            List.of(
                    PlanFixtures.act("Ask", "runCommand", Map.of("nodes", "all", "command", "count", "keepAs", "osds")),
                    PlanFixtures.act("Stop", "runCommand", inputs(stop), Placement.ALWAYS, scripts),
                    PlanFixtures.act("Off", "powerOffNodes", Map.of())),
            PlanFixtures.whole(PlanFixtures.TEST_OVS),
            values);

    private final PlanCheck check = PlanFixtures.planCheck(kept, plans, OffPlan.class, () -> planHash);

    record OffPlan(String cluster, String hash, List<PlannedAction> actions, List<Finding> findings)
            implements PreflightResult {
        @Override
        public boolean isInScope(NodeScope scope, String node) {
            return scope == NodeScope.POWERED_OFF && node.equals("n2");
        }
    }

    private static Map<String, String> inputs(String line) {
        return Map.of("nodes", "n1,n2", "command", line, "acts", "yes");
    }

    @BeforeEach
    void holdACluster() {
        kept.hold("test-ovs");
    }

    private void plan() {
        plan("test-ovs");
    }

    private void plan(String cluster) {
        planHash = new NewPlans(plans, drawn, PlanFixtures.DRAINS)
                .save(
                        RUN,
                        new OffPlan(cluster, "off", List.of(), List.of()),
                        new PlanFixtures.Look(OffPlan.class),
                        new PlanView("a test", "", "olga", "", null, null, List.of(), List.of(), null, null))
                .hash();
    }

    private void approve() {
        plan();
        plans.approve(RUN, "olga");
    }

    private PlanCheck.Pass pass(String task, String bean, Map<String, String> inputs) {
        return check.passForChanges(at(task, inputs), bean);
    }

    private static Run at(String task, Map<String, String> inputs) {
        return new Run(
                new Origin(RUN, "work", task, "olga"),
                inputs,
                0,
                Instant.EPOCH,
                new ScriptedCommandRunner(),
                RunsInMemory.BARE);
    }

    private void send(String node, String line) {
        pass("Task_Stop", "runCommand", inputs(stop)).require(new Target("test-ovs", node), usersChange(line));
    }

    private static Command usersChange(String line) {
        return Command.change("command", line, DEADLINE).fromUser();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop 'a' '7'", "stop 'a' '7' '8'", "stop 'a' 'it'\\''s; reboot'"})
    void aGapTakesAnyQuotedValues(String line) {
        approve();

        assertThatCode(() -> send("n1", line)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stop 'b' '7'",
                "stop 'a' 7",
                "stop 'a' '7'; reboot",
                "stop 'a' '7' $(reboot) '8'",
                "stop 'a' '7",
                "stop 'a' {{osds}}"
            })
    void aFaultyPlaceholderIsRefused(String line) {
        approve();

        assertThatRefusal(() -> send("n1", line))
                .hasReason(GateRefusal.NOT_IN_PLAN)
                .mentions(line);
    }

    @Test
    void aFaultyNodeSelectionIsRefused() {
        approve();

        assertThatRefusal(() -> send("n3", "stop 'a' '7'"))
                .hasReason(GateRefusal.NOT_IN_PLAN)
                .mentions("on n3");
    }

    /** A comparison that plans the step again would make the same mistake twice, and find no difference. */
    @Test
    void aFaultyPlannerIsRefused() {
        values = Map.of("pool", List.of("harmless"));
        approve();

        assertThatRefusal(() -> send("n1", "stop 'a' '7'")).hasReason(GateRefusal.NOT_IN_PLAN);
    }

    @Test
    void aNodeOfTheSameNameInAnotherClusterIsRefused() {
        approve();

        assertThatRefusal(() -> pass("Task_Stop", "runCommand", inputs(STOP))
                        .require(new Target("other", "n1"), usersChange("stop 'a' '7'")))
                .hasReason(GateRefusal.NOT_IN_PLAN)
                .mentions("other");
    }

    @Test
    void aStepWithOtherInputsOrAnotherIdIsRefused() {
        approve();

        assertThatRefusal(() -> pass("Task_Stop", "runCommand", inputs("stop all")))
                .hasReason(GateRefusal.NOT_IN_PLAN)
                .mentions("stop all");
        assertThatRefusal(() -> pass("Task_New", "runCommand", inputs(STOP))).hasReason(GateRefusal.NOT_IN_PLAN);
    }

    @Test
    void aStepInJavaChangesOnlyTheNodesThatThePlanHasForIt() {
        approve();
        Command off = Command.lastChange("power-off", "poweroff", DEADLINE);
        PlanCheck.Pass planned = pass("Task_Off", "powerOffNodes", Map.of());

        planned.require(new Target("test-ovs", "n2"), off);
        assertThatRefusal(() -> planned.require(new Target("other", "n2"), off)).hasReason(GateRefusal.NOT_IN_PLAN);
        assertThatRefusal(() -> planned.require(new Target("test-ovs", "n1"), off))
                .hasReason(GateRefusal.NOT_IN_PLAN);
        assertThatRefusal(() -> pass("Task_Off", "forceOffNodes", Map.of()).require(new Target("test-ovs", "n2"), off))
                .hasReason(GateRefusal.NOT_IN_PLAN);
    }

    @Test
    void theFingerprintAndTheApprovalCoverAFileThatAScriptUses() {
        stop = "scripts/stop.sh";
        scripts = ScriptFiles.of(Map.of("stop.sh", "# uses: lib.sh", "lib.sh", "one"));
        approve();
        String approvedHash = planHash;
        PlanCheck.Pass pass = pass("Task_Stop", "runCommand", inputs(stop));
        pass.require(new Target("test-ovs", "n1"), callOfScript());

        scripts = ScriptFiles.of(Map.of("stop.sh", "# uses: lib.sh", "lib.sh", "two"));

        assertThatRefusal(() -> pass.require(new Target("test-ovs", "n1"), callOfScript()))
                .hasReason(GateRefusal.NOT_IN_PLAN);
        plan();
        assertThat(planHash).isNotEqualTo(approvedHash);
    }

    private Command callOfScript() {
        return usersChange(stop).withScript(new ScriptCall(scripts.require(stop), Map.of()));
    }

    @Test
    void nothingPassesBeforeTheApproval() {
        plan();

        assertThatRefusal(() -> send("n1", "stop 'a' '7'")).hasReason(GateRefusal.PLAN_NOT_APPROVED);
    }

    @Test
    void aRunWithoutAPlanHasNothingToCompare() {
        assertThatCode(() -> send("n3", "stop all")).doesNotThrowAnyException();
    }

    @Test
    void aPlanWithoutRowsPermitsNothing() {
        planHash = "off";
        plans.save(RUN, "test-ovs", planHash, "{\"cluster\":\"test-ovs\",\"hash\":\"off\",\"findings\":[]}", "look");
        plans.approve(RUN, "olga");

        assertThatRefusal(() -> send("n3", "stop all")).hasReason(GateRefusal.PLAN_ALTERED);
    }

    @Test
    void aRefusalNamesQuiescesOwnStepsAndCommandsByTheirIds() {
        approve();
        Command off = Command.lastChange("power-off", "poweroff", DEADLINE);

        assertThatRefusal(() -> pass("Task_New", "rebootHosts", Map.of("nodes", "all")))
                .mentions("Task_New");
        assertThatRefusal(
                        () -> pass("Task_Stop", "runCommand", inputs(STOP)).require(new Target("test-ovs", "n1"), off))
                .mentions("power-off");
    }

    @Test
    void aChangeThatWasSentUnderAnEarlierPlanMayBeAskedForItsResult() {
        approve();
        kept.jdbc().sql("""
                insert into command (command_id, root_id, work_id, step, person, cluster, node, kind, line, input, sent_at)
                values ('command', ?, 'work', 'Task_Stop', 'olga', 'test-ovs', 'n1', 'act', 'stop old', '', current_timestamp)""").param(RUN).update();

        assertThatCode(() -> send("n1", "stop old")).doesNotThrowAnyException();
        assertThatRefusal(() -> send("n2", "stop old")).hasReason(GateRefusal.NOT_IN_PLAN);
    }

    private void readUnplanned(String bean) {
        check.passForReadOnly(at("Task_New", Map.of("nodes", "all", "command", "wipe")), bean);
    }

    @Test
    void afterTheApprovalADrawnStepReadsOnlyWhatWasPlanned() {
        plan();
        assertThatCode(() -> readUnplanned("runCommand")).doesNotThrowAnyException();

        plans.approve(RUN, "olga");
        assertThatRefusal(() -> readUnplanned("runCommand")).hasReason(GateRefusal.NOT_IN_PLAN);
        assertThatCode(() -> readUnplanned("powerOffNodes")).doesNotThrowAnyException();
    }

    @Test
    void aStepInJavaIsNotComparedWithAnUnapprovedPlan() {
        plan();

        assertThat(pass("Task_Off", "powerOffNodes", Map.of())).isSameAs(PlanCheck.Pass.ANYTHING);
    }

    @Test
    void thePlanOfAnotherClusterIsRefused() {
        plan("other");
        plans.approve(RUN, "olga");

        assertThatRefusal(() -> check.requireApproved(RUN)).hasReason(GateRefusal.PLAN_FOR_OTHER_CLUSTER);
    }
}
