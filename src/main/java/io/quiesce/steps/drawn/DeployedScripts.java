package io.quiesce.steps.drawn;

import io.quiesce.run.lock.Battery;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunValues;
import io.quiesce.steps.support.RunWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Gives a step the scripts that were deployed with the runbook of its run. Thread-safe. */
@Component
public final class DeployedScripts {

    private final DeployedDiagram diagrams;
    private final RunValues values;
    private final Battery battery;
    private final Participants participants;
    private final RunWarnings warnings;

    DeployedScripts(
            DeployedDiagram diagrams,
            RunValues values,
            Battery battery,
            Participants participants,
            RunWarnings warnings) {
        this.diagrams = diagrams;
        this.values = values;
        this.battery = battery;
        this.participants = participants;
        this.warnings = warnings;
    }

    public RunScripts forStep(StepContext context) {
        return forStep(context, diagrams.readForRun(context.runId()).runbook().scripts());
    }

    /** Like {@link #forStep(StepContext)}, for scripts that no diagram names. */
    public RunScripts forStep(StepContext context, ScriptFiles scripts) {
        return new RunScripts(context, scripts, () -> environment(context), values, stepName(context));
    }

    /** Returns the name that the plan has for the step, or a general one if that is not clear. */
    private String stepName(StepContext context) {
        List<String> names = diagrams.readForRun(context.runId()).actions().stream()
                .filter(action -> action.element().equals(context.step()))
                .filter(action -> action.input("command")
                        .equals(context.inputs().getOrDefault("command", "").strip()))
                .map(DrawnAction::name)
                .distinct()
                .toList();
        return names.size() == 1 ? names.get(0).replaceAll("\\s+", " ") : "Run a command of the runbook";
    }

    private Map<String, String> environment(StepContext context) {
        Map<String, String> variables = ScriptEnvironment.sharedVariables(
                context.cluster(),
                context.runId(),
                participants.forRun(context.runId()).exemptFrom(RunPart.COMMANDS));
        Set<String> tolerated = warnings.find(context).tolerated();
        List<String> passing = new ArrayList<>(diagrams.readForRun(context.runId())
                .runbook()
                .stackFiles()
                .passingForScripts(context.cluster().stack().id()));
        passing.removeAll(tolerated);
        variables.put(ScriptEnvironment.TOLERATED, String.join("\n", tolerated));
        variables.put(ScriptEnvironment.PASSING, String.join("\n", passing));
        if (battery.isBatteryShutdown(context.runId())) {
            variables.put(ScriptEnvironment.ON_BATTERY, "yes");
        }
        if (battery.hasGoOnPolicy(context.runId())) {
            variables.put(ScriptEnvironment.GO_ON, "yes");
        }
        return variables;
    }
}
