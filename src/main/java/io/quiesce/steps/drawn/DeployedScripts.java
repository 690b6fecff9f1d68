package io.quiesce.steps.drawn;

import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAction;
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
    private final RunWarnings warnings;

    DeployedScripts(DeployedDiagram diagrams, RunWarnings warnings) {
        this.diagrams = diagrams;
        this.warnings = warnings;
    }

    public RunScripts forStep(Run run) {
        return forStep(run, diagrams.readForRun(run.id()).runbook().scripts());
    }

    /** Like {@link #forStep(Run)}, for scripts that no diagram names. */
    public RunScripts forStep(Run run, ScriptFiles scripts) {
        return new RunScripts(run, scripts, () -> environment(run), stepName(run));
    }

    /** Returns the name that the plan has for the step, or a general one if that is not clear. */
    private String stepName(Run run) {
        List<String> names = diagrams.readForRun(run.id()).actions().stream()
                .filter(action -> action.element().equals(run.step()))
                .filter(action -> action.input("command")
                        .equals(run.inputs().getOrDefault("command", "").strip()))
                .map(DrawnAction::name)
                .distinct()
                .toList();
        return names.size() == 1 ? names.get(0).replaceAll("\\s+", " ") : "Run a command of the runbook";
    }

    private Map<String, String> environment(Run run) {
        Map<String, String> variables = ScriptEnvironment.sharedVariables(
                run.cluster(), run.id(), run.participants().exemptFrom(RunPart.COMMANDS));
        Set<String> tolerated = warnings.find(run).tolerated();
        List<String> passing = new ArrayList<>(diagrams.readForRun(run.id())
                .runbook()
                .stackFiles()
                .passingForScripts(run.cluster().stack().id()));
        passing.removeAll(tolerated);
        variables.put(ScriptEnvironment.TOLERATED, String.join("\n", tolerated));
        variables.put(ScriptEnvironment.PASSING, String.join("\n", passing));
        if (ChangeProperties.startsFirst(run)) {
            variables.put(ScriptEnvironment.FIRST, run.memory().get(FirstNode.CHOSEN));
        }
        if (run.power().isBatteryShutdown()) {
            variables.put(ScriptEnvironment.ON_BATTERY, "yes");
        }
        if (run.power().hasGoOnPolicy()) {
            variables.put(ScriptEnvironment.GO_ON, "yes");
        }
        return variables;
    }
}
