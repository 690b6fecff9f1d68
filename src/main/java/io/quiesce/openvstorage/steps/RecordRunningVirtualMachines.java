package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Failures;
import io.quiesce.steps.Skipped;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import org.springframework.stereotype.Component;

@Described(
        name = "Record what runs",
        version = 2,
        text = "The step writes down which virtual machines run on the nodes of the approved plan. It "
                + "does so before the run asks the first one to stop. The restart uses this record to start "
                + "them again.",
        plan = true)
@Component
final class RecordRunningVirtualMachines implements Step {

    private final ApprovedPlan plans;
    private final Records records;
    private final Skipped skipped;
    private final FanOut fanOut;

    RecordRunningVirtualMachines(ApprovedPlan plans, Records records, Skipped skipped, FanOut fanOut) {
        this.plans = plans;
        this.records = records;
        this.skipped = skipped;
        this.fanOut = fanOut;
    }

    @Override
    public Outcome run(Assignment assignment) {
        Machines machines = Machines.read(
                plans.of(assignment.rootId(), SurveyedPlan.class).plan(),
                skipped.of(assignment.rootId())::contains,
                assignment.runner(),
                fanOut);
        if (!machines.notRead().isEmpty()) {
            return Outcome.disturbed(Failures.onNodes(
                            "Record what runs",
                            machines.notRead(),
                            "The virtual machines of these nodes are neither recorded nor stopped.")
                    .withSilent(machines.silent()));
        }
        records.change(assignment.rootId(), record -> record.withMachines(machines.asPlanned()));
        return Outcome.done();
    }
}
