package io.quiesce.steps.planning;

import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static io.quiesce.steps.planning.PlanFixtures.TEST_OVS;
import static io.quiesce.steps.support.StepFailureReason.NOT_IN_PLAN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.lease.ControllersInMemory;
import io.quiesce.run.lease.Plans;
import io.quiesce.run.lease.PlansInMemory;
import io.quiesce.run.step.ServicesForSteps;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepRefused;
import io.quiesce.runbooks.approval.PlanView;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.steps.survey.DrawnPlanner;
import io.quiesce.steps.survey.SurveyedDiagram;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AnyPlanTest {

    private static final String RUN = "run of test-ovs";
    private static final PlanSurvey LOOK = new PlanFixtures.Look(SurveyedDiagram.class);

    private final ControllersInMemory kept = new ControllersInMemory();
    private final Plans plans = PlansInMemory.plans(PlansInMemory.database(), Clock.systemUTC());

    /** The cluster's values from the inventory and from the answers of hosts. */
    private Map<String, List<String>> values = Map.of("pool", List.of("a"));

    private String planHash = "";
    private String stop = "stop {{pool}} {{osds}}";
    private ScriptFiles scripts = ScriptFiles.NONE;

    private final DrawnActs drawn = (run, given) -> DrawnPlanner.plan(
            List.of(command("Ask", "count", "no", "osds"), command("Stop", stop, "yes", "")).stream()
                    .map(given)
                    .toList(),
            PlanFixtures.whole(TEST_OVS),
            values);
    private final ApprovedPlan approved =
            new ApprovedPlan(kept.leases(), plans, PlanFixtures.engineWith(() -> this.planHash), drawn);
    private final AnyPlan any = new AnyPlan(plans, approved, drawn, Map.of("look", LOOK));

    private DrawnAct command(String name, String line, String acts, String keepAs) {
        return PlanFixtures.act(name, "runCommand", inputs(line, acts, keepAs), Placement.ALWAYS, scripts);
    }

    private static Map<String, String> inputs(String line, String acts, String keepAs) {
        return Map.of("nodes", "all", "command", line, "acts", acts, "keepAs", keepAs);
    }

    @BeforeEach
    void holdACluster() {
        kept.hold("test-ovs");
    }

    private void plan() {
        planHash = approved.keep(
                        RUN,
                        new SurveyedDiagram("test-ovs", false, List.of()),
                        LOOK,
                        new PlanView("a test", "", "olga", "", null, null, List.of(), List.of(), null, null))
                .hash();
    }

    /** A step is about to run this line. */
    private void require(String step, String line) {
        Map<String, String> inputs = inputs(line, "yes", "");
        ScriptedCommandRunner hosts = new ScriptedCommandRunner();
        any.require(
                new StepContext(RUN, "work", step, "olga", inputs, 0, Instant.EPOCH, hosts, ServicesForSteps.BARE),
                "runCommand");
    }

    @Test
    void whatPeopleApprovedIsDoneAndOnlyItsGapsMayDiffer() {
        plan();
        plans.approve(RUN, "olga");
        values = Map.of("pool", List.of("a"), "osds", List.of("7"));

        assertThatCode(() -> require("Task_Stop", "stop {{pool}} {{osds}}")).doesNotThrowAnyException();
    }

    @Test
    void nothingElseIsDone() {
        plan();
        plans.approve(RUN, "olga");

        assertThatThrownBy(() -> require("Task_Stop", "stop all")).isInstanceOf(StepRefused.class);
        assertThatThrownBy(() -> require("Task_New", "stop {{pool}} {{osds}}")).isInstanceOf(StepRefused.class);
        // the inventory changes
        values = Map.of("pool", List.of("b"));
        assertThatRefusal(() -> require("Task_Stop", "stop {{pool}} {{osds}}"))
                .hasReason(NOT_IN_PLAN)
                .mentions("stop 'b'");
    }

    @Test
    void theFingerprintAndTheApprovalCoverAFileThatAScriptUses() {
        stop = "scripts/stop.sh";
        scripts = ScriptFiles.of(Map.of("stop.sh", "# uses: lib.sh", "lib.sh", "one"));
        plan();
        plans.approve(RUN, "olga");
        String approvedHash = planHash;
        require("Task_Stop", stop);

        scripts = ScriptFiles.of(Map.of("stop.sh", "# uses: lib.sh", "lib.sh", "two"));

        assertThatRefusal(() -> require("Task_Stop", stop)).hasReason(NOT_IN_PLAN);
        plan();
        assertThat(planHash).isNotEqualTo(approvedHash);
    }

    @Test
    void nothingIsDoneBeforeTheApproval() {
        plan();

        assertThatThrownBy(() -> require("Task_Stop", "stop {{pool}} {{osds}}")).isInstanceOf(StepRefused.class);
    }

    @Test
    void runsWithoutAPlanAndThoseOfEarlierReleasesGoOn() {
        assertThatCode(() -> require("Task_Stop", "stop all")).doesNotThrowAnyException();

        plans.keep(RUN, "test-ovs", "old", "{\"cluster\":\"test-ovs\",\"findings\":[]}", "look");

        assertThatCode(() -> require("Task_Stop", "stop all")).doesNotThrowAnyException();
    }
}
