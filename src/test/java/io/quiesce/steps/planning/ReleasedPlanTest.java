package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.LegacyRows;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.step.ServicesForSteps;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.preflight.DiagramPreflightResult;
import io.quiesce.steps.preflight.DrawnPlanner;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A run whose plan the previous release stored: it lists no read-only commands, and its checks are cut. */
class ReleasedPlanTest {

    private static final String RUN = "run of test-ovs";
    private static final String HASH = "c289849b5a54e6061b157b4f68932538dcc66fd4acd812c67e939f76d48f8a26";
    private static final String BODY = """
            {"cluster":"test-ovs","mayBeOff":false,"findings":[],"drawn":[{"element":"x/Task_Stop","step":"Stop",
            "nodes":["n1","n2","n3"],"atOnce":"all","what":"stop 'a', if '%s…' exits 0","when":"","forceful":false,
            "after":""}]}""".formatted("x".repeat(59));

    private static final Map<String, String> LOOK = Map.of("nodes", "all", "command", "look");
    private static final Map<String, String> STOP =
            Map.of("nodes", "all", "command", "stop {{pool}}", "acts", "yes", "before", "x".repeat(100));

    private final BmcsInMemory kept = new BmcsInMemory();
    private final Plans plans = PlansInMemory.plans(PlansInMemory.database(), Clock.systemUTC());
    private Map<String, List<String>> values = Map.of("pool", List.of("a"));

    private final DrawnActions drawn = (run, given) -> DrawnPlanner.plan(
            Stream.of(PlanFixtures.act("Look", "runCommand", LOOK), PlanFixtures.act("Stop", "runCommand", STOP))
                    .map(given)
                    .toList(),
            PlanFixtures.whole(PlanFixtures.TEST_OVS),
            values);
    private final PlanCheck any = PlanFixtures.planCheck(kept, plans, DiagramPreflightResult.class, () -> HASH, drawn);

    @BeforeEach
    void approve() {
        kept.hold("test-ovs");
        plans.save(RUN, "test-ovs", HASH, BODY, "look");
        plans.approve(RUN, "olga");
    }

    private static StepContext at(String task, Map<String, String> inputs) {
        return new StepContext(
                RUN,
                "work",
                task,
                "olga",
                inputs,
                0,
                Instant.EPOCH,
                new ScriptedCommandRunner(),
                ServicesForSteps.BARE);
    }

    @Test
    void keepsItsHash() {
        assertThat(PlanDocument.parse(BODY).fingerprint(DiagramPreflightResult.class))
                .isEqualTo(HASH);
    }

    @Test
    void coversItsChanges() {
        assertThatCode(() -> any.requirePlanned(at("Task_Stop", STOP), "runCommand"))
                .doesNotThrowAnyException();
    }

    @Test
    void stillHoldsWhenItIsRenewedUnlessAChangeDiffersOrTheRunbookWasEdited() {
        List<DrawnRow> released = PlanDocument.parse(BODY).rows();
        List<DrawnRow> today = drawn.rowsOf(RUN, act -> act);
        List<DrawnRow> edited =
                today.stream().map(row -> row.marked(RowMark.ADDED, "")).toList();
        values = Map.of("pool", List.of("b"));

        assertThat(LegacyRows.areSame(released, today)).isTrue();
        assertThat(LegacyRows.areSame(released, edited)).isFalse();
        assertThat(LegacyRows.areSame(released, today.subList(0, 1))).isFalse();
        assertThat(LegacyRows.areSame(released, drawn.rowsOf(RUN, act -> act))).isFalse();
    }

    @Test
    void coversNoOtherChange() {
        values = Map.of("pool", List.of("b"));

        assertThatThrownBy(() -> any.requirePlanned(at("Task_Stop", STOP), "runCommand"))
                .isInstanceOf(StepRefusedException.class);
    }
}
