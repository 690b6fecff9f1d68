package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for stop of member",
        keywords = {"survey", "plan"},
        text = "Checks the node that is to stop and every member without changing anything, and "
                + "makes the plan for its leave and its power-off. The node may have left already.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyMemberForStop(LeavePlanner planner) implements PreflightStep {

    @Override
    public Class<LeavePreflightResult> planType() {
        return LeavePreflightResult.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.TAKE_OUT;
    }

    @Override
    public Outcome run(Run run) {
        return planner.run(run, this, LeavePlanner.Sequel.POWER_OFF);
    }
}
