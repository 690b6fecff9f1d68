package io.quiesce.steps.planning;

import static io.quiesce.run.gate.GateRefusal.PLAN_ALTERED;
import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.SampleCode;
import io.quiesce.core.facts.StepKind;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.planning.PlanFixtures.StopPlan;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApprovedPlanTest {

    private static final String RUN = "run of ovs";
    private static final PreflightStep LOOK = new PlanFixtures.Look(StopPlan.class);

    private final BmcsInMemory kept = new BmcsInMemory();
    private final Plans plans = PlansInMemory.plans(PlansInMemory.database(), Clock.systemUTC());
    private final NewPlans approved = new NewPlans(plans, run -> this.drawn, PlanFixtures.DRAINS);
    private final PlanCheck check = PlanFixtures.planCheck(kept, plans, StopPlan.class, () -> this.planHash);

    /** The actions that the diagram itself defines. */
    private DrawnPlan drawn = PlanFixtures.NOTHING_DRAWN;

    /** Stands for the run's process variable. */
    private String planHash = "";

    @BeforeEach
    void holdACluster() {
        kept.hold("ovs");
    }

    @Test
    void returnsThePlanOnlyWithTheApprovedHash() {
        StopPlan plan = new StopPlan("web", List.of(Finding.blocks("e1", SampleCode.TEXT, "It is down.")));

        planHash = approved.save(RUN, plan, LOOK, view("stop web")).hash();
        plans.approve(RUN, "olga");

        assertThat(check.requireApproved(RUN, StopPlan.class)).isEqualTo(plan);
        planHash = "another";
        assertThatThrownBy(() -> check.requireApproved(RUN, StopPlan.class)).isInstanceOf(StepRefusedException.class);
    }

    @Test
    void theFingerprintCoversTheChecksAndIsUnchangedWithoutThem() {
        StopPlan plan = new StopPlan("web", List.of());
        Memos memos = kept.memos(Clock.systemUTC());
        PlanChecks checks = new PlanChecks(plans, PlanFixtures.typesOf(StopPlan.class), memos);
        String plain = approved.save(RUN, plan, LOOK, view("stop web")).hash();
        assertThat(checks.complete(RUN)).isEmpty();

        memos.forRun(RUN)
                .checks()
                .save(List.of(CheckResult.of("Disks", "e1", CheckStatus.WARNING, "sda is full.")), Instant.now());
        planHash = checks.complete(RUN).orElseThrow().hash();
        assertThat(checks.complete(RUN).orElseThrow().hash())
                .isEqualTo(planHash)
                .isNotEqualTo(plain);
        plans.approve(RUN, "olga");
        assertThat(check.requireApproved(RUN, StopPlan.class).findings())
                .extracting(Finding::code)
                .containsExactly("check.warning");

        String altered = plans.find(RUN).orElseThrow().body().replace("sda", "sdb");
        plans.save(RUN, "ovs", planHash, altered, "look");
        plans.approve(RUN, "olga");
        assertThatThrownBy(() -> check.requireApproved(RUN, StopPlan.class)).isInstanceOf(StepRefusedException.class);
    }

    private static PlanView view(String title, PlanRow... steps) {
        return new PlanView(title, "a test", "olga", "30 min", null, null, List.of(steps), List.of(), null, null);
    }

    private static DrawnRow row(String line, String after) {
        return PlanFixtures.row("x/Task_Tell", "Tell others", List.of("e1", "m1"), "1", line, "Sure? yes", true, after);
    }

    @Test
    void tellsWhatAnEditorHasAddedBesideTheStepsOfItsStack() {
        drawn = new DrawnPlan(
                List.of(row("tell ‹who, from 'Look'›", "Approve plan")),
                List.of(Finding.blocks("Ask", SampleCode.TEXT, "No value.")));
        StopPlan plan = new StopPlan("web", List.of(Finding.informs("e1", SampleCode.TEXT, "It is up.")));

        ShownPlan shown = approved.save(
                RUN, plan, LOOK, view("stop web", new PlanRow(1, "e1", null, "stop web", StepKind.change, null)));

        assertThat(shown.view().at("/steps/0/what").asText()).isEqualTo("stop web");
        assertThat(shown.view().at("/steps/1").toString())
                .isEqualTo(
                        "{\"order\":2,\"node\":\"e1, m1, one after the other\",\"what\":\"Tell others: tell ‹who, from 'Look'›"
                                + " (forceful; only if: Sure? yes)\",\"kind\":\"change\"}");
        assertThat(shown.view().at("/findings/0/severity").asText()).isEqualTo("blocks");
        assertThat(plans.find(RUN).orElseThrow().document().findings()).hasSize(2);
    }

    @Test
    void theApprovalCoversWhatAnEditorHasAdded() {
        drawn = new DrawnPlan(
                List.of(row("tell one", "Approve plan")), List.of(Finding.blocks("Ask", SampleCode.TEXT, "No value.")));
        StopPlan plan = new StopPlan("web", List.of());
        planHash = approved.save(RUN, plan, LOOK, view("stop web")).hash();
        plans.approve(RUN, "olga");

        assertThat(check.requireApproved(RUN, StopPlan.class).machine()).isEqualTo("web");
        drawn = new DrawnPlan(List.of(row("tell all", "Approve plan")), drawn.findings());
        assertThat(approved.save(RUN, plan, LOOK, view("stop web")).hash()).isNotEqualTo(planHash);
    }

    @Test
    void numbersTheStepsOfADiagramThatAloneSaysWhatIsDone() {
        drawn = new DrawnPlan(List.of(row("tell all", "Approve plan")), List.of());

        assertThat(approved.save(RUN, new StopPlan("web", List.of()), LOOK, view("stop web"))
                        .view()
                        .at("/steps/0")
                        .toString())
                .startsWith("{\"order\":1,")
                .doesNotContain("after:");
    }

    @Test
    void saysHowManyActsTheFormDoesNotShow() {
        drawn = new DrawnPlan(Collections.nCopies(203, row("tell all", "")), List.of());

        ShownPlan shown = approved.save(RUN, new StopPlan("web", List.of()), LOOK, view("stop web"));

        assertThat(shown.view().at("/steps/200/what").asText())
                .isEqualTo(
                        "Not shown here, but covered by the approval: 3 more rows. The whole plan is at /runs/%s/plan",
                        RUN);
    }

    /** Somebody has edited the row in the database. */
    @Test
    void namesTheFingerprintOfAnAlteredPlan() {
        planHash = "hash of web";
        plans.save(RUN, "ovs", planHash, "{\"machine\":\"db\",\"findings\":[]}", "look");
        plans.approve(RUN, "olga");

        assertThatRefusal(() -> check.requireApproved(RUN, StopPlan.class))
                .hasReason(PLAN_ALTERED)
                .mentions("expected hash of web");
    }
}
