package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.PlannedAct;
import io.quiesce.run.lease.PlansInMemory;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.DrawnStep;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.Guest;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.plan.RowStatus;
import io.quiesce.run.step.PlanSurvey;
import java.time.Clock;
import java.util.List;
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
        return new DrawnRow("x/Task_Do", "Do", List.of("e1", "e2"), "1", command, "", false, "Flush volumes");
    }

    private static PlanView view(PlannedAct... ofStack) {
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
    void putsWhatHasRunBeforeTheStepsOfAStack() {
        List<PlanRow> steps = DrawnPlanView.addTo(view(new PlannedAct("e1", "power off")), DRAWN)
                .steps();

        assertThat(steps).extracting(PlanRow::order).containsExactly(null, 1, null, null, null);
        assertThat(steps.get(0).what()).contains("uptime");
        assertThat(steps.get(2).drawn()).extracting(DrawnStep::after).isEqualTo("Flush volumes");
    }

    @Test
    void theFingerprintCoversRowsThatNoFormShows() {
        assertThat(fingerprintWithLastGuest("web")).isNotEqualTo(fingerprintWithLastGuest("mail"));
    }

    private static String fingerprintWithLastGuest(String name) {
        List<Guest> guests = IntStream.rangeClosed(1, 207)
                .mapToObj(number -> new Guest("e1", number == 207 ? name : "vm" + number, "running", "no"))
                .toList();
        NewPlans approved =
                new NewPlans(PlansInMemory.plans(PlansInMemory.database(), Clock.systemUTC()), (run, given) -> DRAWN);
        PlanSurvey survey = new PlanFixtures.Look(PlanFixtures.StopPlan.class);
        return approved.keep("run", new PlanFixtures.StopPlan("web", List.of()), survey, view().withGuests(guests))
                .hash();
    }
}
