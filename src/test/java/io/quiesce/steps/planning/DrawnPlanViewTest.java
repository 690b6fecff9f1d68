package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.PlannedAction;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.DrawnStep;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.Guest;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.plan.RowStatus;
import io.quiesce.run.plan.StepPosition;
import io.quiesce.run.step.PreflightStep;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrawnPlanViewTest {

    private static final DrawnPlan DRAWN = new DrawnPlan(
            List.of(
                    row("uptime").with(RowStatus.RAN),
                    row("sync").marked(RowMark.ADDED, ""),
                    row("ok-to-stop").marked(RowMark.REMOVED, ""),
                    row("set noin").marked(RowMark.CHANGED, "shipped as: set noout")),
            List.of());

    private static DrawnRow row(String command) {
        return PlanFixtures.row("x/Task_Do", "Do", List.of("e1", "e2"), "1", command, "", false, "Flush volumes");
    }

    private static PlanView view(PlannedAction... ofStack) {
        List<PlanRow> steps = PlanRow.numbered(List.of(ofStack));
        return new PlanView("stop e1", "a test", "olga", "30 min", null, null, steps, List.of(), null, null);
    }

    @Test
    void numbersOnlyTheStepsThatAreStillToCome() {
        List<PlanRow> steps = DrawnPlanView.addTo(view(), DRAWN).steps();

        assertThat(steps).extracting(PlanRow::order).containsExactly(null, 1, null, 2);
        assertThat(steps)
                .extracting(PlanRow::drawn)
                .extracting(DrawnStep::command, DrawnStep::status, DrawnStep::mark, DrawnStep::shipped)
                .containsExactly(
                        tuple("uptime", "run already", "", ""),
                        tuple("sync", "", "added", ""),
                        tuple("ok-to-stop", "", "removed", ""),
                        tuple("set noin", "", "changed", "shipped as: set noout"));
    }

    @Test
    void followsTheDiagramAndIgnoresAStepOnAFailurePath() {
        List<StepPosition> sequence = List.of(
                new StepPosition(List.of("Task_Undo"), "start", true),
                new StepPosition(List.of("Task_Stop"), "stop", false),
                new StepPosition(row("sync").details().path(), "runCommand", false),
                new StepPosition(List.of("Task_Start"), "start", false));
        DrawnPlan drawn = new DrawnPlan(List.of(row("sync")), List.of(), Map.of(), Set.of(), Map.of(), "", sequence);
        PlanView ofStack = view(
                new PlannedAction("e1", "start web").doneBy("start"),
                new PlannedAction("e1", "stop db").doneBy("stop"));

        assertThat(DrawnPlanView.addTo(ofStack, drawn).steps())
                .extracting(PlanRow::order, PlanRow::what)
                .containsExactly(tuple(1, "stop db"), tuple(2, "Do: sync"), tuple(3, "start web"));
    }

    @Test
    void theFingerprintCoversRowsThatNoFormShows() {
        assertThat(fingerprintWithLastGuest("web")).isNotEqualTo(fingerprintWithLastGuest("mail"));
    }

    private static String fingerprintWithLastGuest(String name) {
        List<Guest> guests = IntStream.rangeClosed(1, 207)
                .mapToObj(number -> new Guest("e1", number == 207 ? name : "vm" + number, "running", "no"))
                .toList();
        NewPlans approved = new NewPlans(
                PlansInMemory.plans(PlansInMemory.database(), Clock.systemUTC()), run -> DRAWN, PlanFixtures.DRAINS);
        PreflightStep preflight = new PlanFixtures.Look(PlanFixtures.StopPlan.class);
        return approved.save("run", new PlanFixtures.StopPlan("web", List.of()), preflight, view().withGuests(guests))
                .hash();
    }
}
