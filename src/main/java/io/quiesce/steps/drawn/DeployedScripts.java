package io.quiesce.steps.drawn;

import io.quiesce.run.lease.Battery;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Gives a step the scripts that were deployed with the runbook of its run. Thread-safe. */
@Component
public final class DeployedScripts {

    private final DeployedDiagram diagrams;
    private final RunValues values;
    private final Battery battery;
    private final Participants participants;

    DeployedScripts(DeployedDiagram diagrams, RunValues values, Battery battery, Participants participants) {
        this.diagrams = diagrams;
        this.values = values;
        this.battery = battery;
        this.participants = participants;
    }

    public RunScripts of(StepContext context) {
        return of(context, diagrams.of(context.runId()).runbook().scripts());
    }

    /** Like {@link #of(StepContext)}, for scripts that no diagram names. */
    public RunScripts of(StepContext context, ScriptFiles scripts) {
        return new RunScripts(context, scripts, () -> environment(context), values, stepName(context));
    }

    /** Returns the name that the plan has for the step; empty if that is not clear. */
    private String stepName(StepContext context) {
        List<String> names = diagrams.of(context.runId()).acts().stream()
                .filter(act -> act.element().equals(context.step()))
                .filter(act -> act.input("command")
                        .equals(context.inputs().getOrDefault("command", "").strip()))
                .map(DrawnAct::name)
                .distinct()
                .toList();
        return names.size() == 1 ? names.get(0).replaceAll("\\s+", " ") : "";
    }

    private Map<String, String> environment(StepContext context) {
        Map<String, String> variables = ScriptEnvironment.of(
                context.cluster(),
                context.runId(),
                participants.in(context.runId()).exemptFrom(RunPart.COMMANDS));
        if (battery.drives(context.runId())) {
            variables.put(ScriptEnvironment.ON_BATTERY, "yes");
        }
        if (battery.goesOn(context.runId())) {
            variables.put(ScriptEnvironment.GO_ON, "yes");
        }
        return variables;
    }
}
