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
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.DeployedDiagram.Drawn;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.UnusableScriptException;
import io.quiesce.runbooks.rules.model.DrawnAction;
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
record MayStopScript(DeployedDiagram diagrams, DeployedScripts scripts) {

    static final String NAME = "Cluster can spare the host";

    /** @param line empty if no script could be run */
    record Answer(String line, CheckResult result) {}

    boolean exists(Run run) {
        try {
            return find(run).isPresent();
        } catch (UnusableScriptException unusable) {
            return true;
        }
    }

    private Optional<Script> find(Run run) {
        return diagrams.readForRun(run.id())
                .runbook()
                .stackFiles()
                .mayStop(run.cluster().stack().id());
    }

    /** Returns empty if the stack has no such script. */
    Optional<Answer> ask(Run run, Collection<String> going) {
        RunScope scope = RunScope.of(run);
        Drawn drawn = diagrams.readForRun(run.id());
        try {
            return find(run)
                    .map(script -> run(run, script, going, scope.targets(candidates(drawn.actions(), scope, going))));
        } catch (UnusableScriptException unusable) {
            String why = unusable.getMessage() + " " + unusable.remedy();
            return Optional.of(
                    new Answer("", CheckResult.of(NAME, scope.cluster().name(), CheckStatus.UNKNOWN, why)));
        }
    }

    private Answer run(Run run, Script script, Collection<String> going, List<Target> candidates) {
        String line = FilledLine.of(script.name() + " {{node}}").fill(Map.of("node", List.copyOf(going)));
        Command check = Command.readOnly("may-stop", line, MayStopChecks.TIMEOUT)
                .describedAs("Check whether the host may stop");
        RunScripts sender = scripts.forStep(run, ScriptFiles.of(script.files()));
        Map<Target, CommandResult> answers = sender.firstAnswer(
                line, candidates, target -> sender.runner().runProbe(target, check), CheckOutput::isAnswer);
        return new Answer(line, new CheckOutput(NAME, run.cluster()).readForCluster(answers));
    }

    /**
     * Returns the nodes that may run the script, with those going down last. It uses the nodes that run the runbook's
     * other cluster-wide scripts, because a client might answer for a different cluster. If all of those are going
     * down, it uses every node.
     */
    static List<String> candidates(List<DrawnAction> actions, RunScope scope, Collection<String> going) {
        List<String> drawn = actions.stream()
                .filter(action -> action.script("command").isPresent())
                .filter(action -> action.input("ask").equals("first")
                        || action.input("atOnce").equals(CommandSpec.ANY))
                .flatMap(action -> scope.remainingNodes(action.input("nodes")).stream())
                .distinct()
                .toList();
        return (going.containsAll(drawn) ? scope.remainingNodes("all") : drawn)
                .stream().sorted(Comparator.comparing(going::contains)).toList();
    }
}
