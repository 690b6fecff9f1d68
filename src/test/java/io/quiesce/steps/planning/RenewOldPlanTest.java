package io.quiesce.steps.planning;

import static io.quiesce.run.gate.GateRefusal.PLAN_NOT_APPROVED;
import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.steps.support.StepFailureReason.PLAN_OUTDATED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.facts.Finding;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.steps.machines.MachineFindings;
import io.quiesce.steps.planning.PlanFixtures.StopPlan;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class RenewOldPlanTest {

    private final DataSource database = PlansInMemory.database();

    private final JdbcClient jdbc = JdbcClient.create(database);
    private Instant now = Instant.EPOCH;
    private final InstantSource time = () -> now;
    private final Clock clock = time.withZone(ZoneOffset.UTC);
    private final Plans plans = PlansInMemory.plans(database, clock);
    private final NodeMachines machines = PlansInMemory.machines(database, clock);

    private final NewPlans approved = new NewPlans(plans, run -> this.drawn, PlanFixtures.DRAINS);

    private final Look countingPreflight = new Look();
    private final Run context = new Run(
            new Origin("run", "work", "step", "olga"),
            Map.of(),
            0,
            Instant.EPOCH,
            new ScriptedCommandRunner(),
            RunsInMemory.sources(new BmcsInMemory(database), clock));

    /** The actions that the diagram itself defines. */
    private DrawnPlan drawn = PlanFixtures.NOTHING_DRAWN;

    private RenewOldPlan step;

    /** A fake pre-flight step with settable answers, which counts its calls. */
    private final class Look implements PreflightStep {
        private String machine = "web";
        private String id = "id-1";
        private int times;

        @Override
        public Class<StopPlan> planType() {
            return StopPlan.class;
        }

        @Override
        public Outcome run(Run context) {
            times++;
            List<NodeMachine> seen = List.of(new NodeMachine("e1", id, "e1"));
            machines.save("run", "ovs", seen);
            List<Finding> findings = MachineFindings.check(seen, List.of(), machines.findLastApproved("ovs"));
            ShownPlan shown = approved.save("run", new StopPlan(machine, findings), this, view(machine));
            return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
        }
    }

    private static final class NoRunWaits implements LateStart {

        @Override
        public Optional<WaitingRun> findWaiting(String runId) {
            return Optional.empty();
        }

        @Override
        public void endAsMissed(String runId, Function<WaitingRun, String> why) {
            throw new AssertionError("no run waits");
        }

        @Override
        public Optional<Outcome> awaitLock(Run context, WaitingRun run) {
            throw new AssertionError("no run waits");
        }

        @Override
        public List<PlanChange> eventsSinceStart(WaitingRun run) {
            throw new AssertionError("no run waits");
        }

        @Override
        public boolean asksAgainNow(Run context, WaitingRun run) {
            throw new AssertionError("no run waits");
        }

        @Override
        public void begin(WaitingRun run) {
            throw new AssertionError("no run waits");
        }
    }

    @BeforeEach
    void aPersonApprovesAPlan() {
        step = new RenewOldPlan(
                plans,
                machines,
                new PlanTypes(Map.of("look", countingPreflight)),
                new PlanSettings(Duration.ofMinutes(15)),
                any -> {},
                run -> Optional.empty(),
                new NoRunWaits(),
                (context, preflight) -> {});
        countingPreflight.run(context);
        approve("olga");
    }

    private static PlanView view(String title) {
        return new PlanView(title, "a test", "olga", "30 min", null, null, List.of(), List.of(), null, null);
    }

    private void approve(String person) {
        plans.approve("run", person);
        machines.approve("run");
    }

    private @Nullable String approvedBy() {
        return plans.find("run").orElseThrow().approvedBy();
    }

    private void later(int minutes) {
        now = now.plus(Duration.ofMinutes(minutes));
    }

    private List<String> notes() {
        return jdbc.sql("select text from note order by no").query(String.class).list();
    }

    @Test
    void aRecentPlanPassesWithoutANewSurvey() {
        later(14);

        assertThat(step.run(context)).isEqualTo(Outcome.done());
        assertThat(countingPreflight.times).isEqualTo(1);
        assertThat(notes()).isEmpty();
    }

    @Test
    void aPlanThatNobodyApprovedDoesNotPass() {
        jdbc.sql("update plan set approved_by = null").update();

        assertThatFailure(step.run(context)).hasReason(PLAN_NOT_APPROVED);
    }

    @Test
    void anOldPlanThatStillHoldsKeepsItsApproval() {
        later(15);

        assertThat(step.run(context)).isInstanceOf(Outcome.Done.class);
        assertThat(countingPreflight.times).isEqualTo(2);
        assertThat(approvedBy()).isEqualTo("olga");
        assertThat(notes()).singleElement().asString().endsWith("The plan is still valid.");
    }

    @Test
    void anOldPlanThatHasChangedIsNotApprovedAndSaysWhatHasChanged() {
        later(20);
        countingPreflight.machine = "mail";

        Outcome.Failed failed = (Outcome.Failed) step.run(context);

        assertThatFailure(failed).hasReason(PLAN_OUTDATED);
        assertThat(failed.mayPass()).isFalse();
        assertThat(failed.learned().variables())
                .containsEntry("planHash", plans.find("run").orElseThrow().hash());
        assertThat(String.valueOf(failed.learned().shown().get("planView")))
                .contains("\"title\":\"mail\"", "\"agreedBy\":\"olga\"", "will be done too", "stop mail", "stop web");
        assertThat(plans.find("run")
                        .orElseThrow()
                        .document()
                        .view()
                        .orElseThrow()
                        .whole()
                        .path("changes"))
                .extracting(change -> change.path("what").asText())
                .containsExactly("stop mail", "stop web");
        assertThat(approvedBy()).isNull();

        approve("bert");
        assertThat(step.run(context)).as("it is young now").isEqualTo(Outcome.done());
        assertThat(approvedBy()).isEqualTo("bert");
    }

    @Test
    void anotherCommandOfTheDiagramIsAChange() {
        later(20);
        drawn = new DrawnPlan(
                List.of(PlanFixtures.row("x/Task_Tell", "Tell", List.of("e1"), "all", "tell all", "", false, "")),
                List.of());

        Outcome.Failed failed = (Outcome.Failed) step.run(context);

        assertThat(String.valueOf(failed.learned().shown().get("planView")))
                .contains("will be done too", "Tell: tell all");
    }

    /** The engine died after the pre-flight checks had replaced the plan, but before the step ended. */
    @Test
    void comparesWithTheSamePlanAfterTheEngineWasKilled() {
        later(20);
        countingPreflight.machine = "mail";
        countingPreflight.run(context);

        assertThat(step.run(context)).isInstanceOf(Outcome.Failed.class);

        countingPreflight.machine = "web";
        assertThat(step.run(context)).isInstanceOf(Outcome.Done.class);
        assertThat(approvedBy()).isEqualTo("olga");
    }

    @Test
    void rewordingKeepsTheFingerprintAndAnotherValueChangesIt() {
        Finding late = Finding.needsConsent("e1", HostCode.CLOCK_SKEW, 6);
        Finding reworded =
                Json.read("a finding", ((ObjectNode) Json.treeOf(late)).put("text", "It is late."), Finding.class);
        Finding later = Finding.needsConsent("e1", HostCode.CLOCK_SKEW, 7);

        assertThat(fingerprint(late, "stop web"))
                .isEqualTo(fingerprint(reworded, "stop the guest web"))
                .isNotEqualTo(fingerprint(later, "stop web"));
    }

    private String fingerprint(Finding finding, String title) {
        return approved.save("run", new StopPlan("web", List.of(finding)), countingPreflight, view(title))
                .hash();
    }

    /** The plan itself does not contain the machine's identity. */
    @Test
    void anotherMachineAtTheAddressOfANodeIsAChange() {
        later(20);
        countingPreflight.id = "id-2";

        assertThat(step.run(context)).isInstanceOf(Outcome.Failed.class);
        assertThat(step.run(context)).as("after a crash").isInstanceOf(Outcome.Failed.class);

        approve("bert");
        later(20);
        assertThat(step.run(context)).isInstanceOf(Outcome.Done.class);
    }
}
