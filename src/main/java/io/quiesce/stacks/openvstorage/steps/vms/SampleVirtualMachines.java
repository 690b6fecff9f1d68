package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Count running virtual machines",
        text = "Counts the virtual machines that still run on the nodes of the approved plan.",
        parts = Drains.class,
        sets =
                @Described.Sets(
                        name = "slowOnBattery",
                        text = "true if a shutdown on battery has waited half a minute for its guests"),
        plan = true,
        doneWhen = "drained",
        needs = "askVirtualMachinesToStop",
        skipMeans = Absence.SKIPPED_AT_GUEST_STOP)
@Component
record SampleVirtualMachines(Drains drains) implements Step {

    private static final String UNIT = "virtual machines";

    /** Guests that stop within this time need no extra flush. */
    private static final Duration SLOW = Duration.ofSeconds(30);

    @Override
    public Outcome run(Run run) {
        ShutdownPlan plan = run.approvedPlan(ShutdownPreflightResult.class).plan();
        RunningGuests machines = GuestsOfPlan.read(plan, run);
        GuestsOfPlan.noteStopped(run, plan, machines);
        List<DrainRow> rows = machines.rows(plan);
        if (!machines.notRead().isEmpty()) {
            // lets the run page keep showing the progress of the other nodes
            Drains.saveSample(run, GuestsOfPlan.DRAIN, UNIT, rows);
            return Outcome.transientFailure(machines.failure(
                    name(), "The run continues without knowing whether virtual machines still run on these nodes."));
        }
        return drains.recordSample(run, GuestsOfPlan.DRAIN, UNIT, rows)
                .and(Outcome.done(Map.of("slowOnBattery", isSlowOnBattery(run))));
    }

    private boolean isSlowOnBattery(Run run) {
        return run.power().isBatteryShutdown()
                && run.transcript().samples(GuestsOfPlan.DRAIN).stream()
                        .anyMatch(sample -> !sample.at().plus(SLOW).isAfter(run.now()));
    }
}
