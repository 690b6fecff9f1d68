package io.quiesce.steps.disruption;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.remote.hosts.CheckOutput;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.DeployedDiagram.Drawn;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.UnusableScript;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.steps.drawn.DeployedScripts;
import io.quiesce.steps.drawn.RunScripts;
import io.quiesce.steps.support.RunScope;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Runs the script {@code may-stop} of a cluster's stack. Thread-safe. */
@Component
final class MayStopScript {

    static final String NAME = "Cluster can spare the host";

    private final DeployedDiagram diagrams;
    private final DeployedScripts scripts;

    MayStopScript(DeployedDiagram diagrams, DeployedScripts scripts) {
        this.diagrams = diagrams;
        this.scripts = scripts;
    }

    /** @param line empty if no script could be run */
    record Answer(String line, CheckResult result) {}

    boolean exists(StepContext context) {
        try {
            return find(context).isPresent();
        } catch (UnusableScript unusable) {
            return true;
        }
    }

    private Optional<Script> find(StepContext context) {
        return diagrams.of(context.runId())
                .runbook()
                .stackFiles()
                .mayStop(context.cluster().stack().id());
    }

    /** Returns empty if the stack has no such script. */
    Optional<Answer> ask(StepContext context, Collection<String> going) {
        RunScope scope = RunScope.of(context);
        Drawn drawn = diagrams.of(context.runId());
        try {
            return find(context)
                    .map(script -> run(context, script, going, scope.targets(candidates(drawn.acts(), scope, going))));
        } catch (UnusableScript unusable) {
            String why = unusable.getMessage() + " " + unusable.remedy();
            return Optional.of(
                    new Answer("", CheckResult.of(NAME, scope.cluster().name(), CheckStatus.UNKNOWN, why)));
        }
    }

    private Answer run(StepContext context, Script script, Collection<String> going, List<Target> candidates) {
        String line = FilledLine.of(script.name() + " {{node}}").with(Map.of("node", List.copyOf(going)));
        Command check = Command.read("may-stop", line, SpareChecks.TIMEOUT);
        RunScripts sender = scripts.of(context, ScriptFiles.of(script.files()));
        Map<Target, CommandResult> answers = sender.firstAnswer(
                line, candidates, target -> sender.runner().runProbe(target, check), CheckOutput::isAnswer);
        return new Answer(line, new CheckOutput(NAME, context.cluster()).ofCluster(answers));
    }

    /**
     * Returns the nodes that may run the script, with those going down last. It uses the nodes that run the runbook's
     * other cluster-wide scripts, because a client might answer for a different cluster. If all of those are going
     * down, it uses every node.
     */
    static List<String> candidates(List<DrawnAct> acts, RunScope scope, Collection<String> going) {
        List<String> drawn = acts.stream()
                .filter(act -> act.script("command").isPresent())
                .filter(act ->
                        act.input("ask").equals("first") || act.input("atOnce").equals(CommandSpec.ANY))
                .flatMap(act -> scope.remainingNodes(act.input("nodes")).stream())
                .distinct()
                .toList();
        return (going.containsAll(drawn) ? scope.remainingNodes("all") : drawn)
                .stream().sorted(Comparator.comparing(going::contains)).toList();
    }
}
