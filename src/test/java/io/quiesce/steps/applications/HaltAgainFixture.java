package io.quiesce.steps.applications;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.steps.SpareNodes;
import io.quiesce.steps.StepTries;
import io.quiesce.steps.machines.ApprovedRun;
import java.time.Duration;

/** Makes the {@link RestartedApplications} that the steps of other packages need. */
public final class HaltAgainFixture {

    private HaltAgainFixture() {}

    public static RestartedApplications of(ApprovedRun run) {
        StepTries tries = new StepTries(run.kept, "halt", new ScriptedCommandRunner());
        ApplicationRounds rounds = new ApplicationRounds(tries.changes(Duration.ZERO), run.settings);
        return new RestartedApplications(rounds, new SpareNodes(), context -> false);
    }
}
