package io.quiesce.steps.finalcheck;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Run;

/** The input that names the runbook which brings a whole cluster back. */
@Described.Part(
        inputs =
                @Described.Input(
                        name = "restart",
                        label = "Restart runbook",
                        group = "Remedy",
                        text = "The id of the runbook that the pages offer for the whole cluster. "
                                + "Empty: the stack's name and -restart.",
                        kind = InputKind.TEXT,
                        pattern = RestartRemedy.RUNBOOK,
                        message = RestartRemedy.NO_RUNBOOK))
final class RestartRemedy {

    static final String RUNBOOK = "[A-Za-z][A-Za-z0-9._-]{0,254}";
    static final String NO_RUNBOOK = "is not the id of a runbook";

    private RestartRemedy() {}

    static String runbookId(Run run) {
        String given = run.inputs().getOrDefault("restart", "");
        return given.isEmpty() ? run.cluster().stack().id() + "-restart" : given;
    }
}
