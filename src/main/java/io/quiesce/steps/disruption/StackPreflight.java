package io.quiesce.steps.disruption;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckHint;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.core.facts.WarningKinds;
import io.quiesce.inventory.yaml.StackFile.Preflight;
import io.quiesce.remote.hosts.CheckOutput;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.files.StackFiles;
import io.quiesce.steps.drawn.DeployedScripts;
import io.quiesce.steps.drawn.RunScripts;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunWarnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Runs the checks that a stack lists under {@code preflight}, and keeps their results for the plan. Thread-safe. */
@Component
record StackPreflight(DeployedDiagram diagrams, DeployedScripts scripts, RunWarnings warnings) {

    private static final String ID = "preflight/";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TIMEOUT_ON_BATTERY = Duration.ofSeconds(10);

    /**
     * A reboot or shutdown to check for.
     *
     * @param worst the maximum severity. Nothing blocks a shutdown, which must work on an unhealthy cluster too
     */
    private record Occasion(String arguments, List<String> going, FindingSeverity worst) {}

    /** @param groups the nodes that go together while the cluster keeps working */
    void plan(Run run, Outages outages, List<List<String>> groups) {
        List<Preflight> listed = diagrams.readForRun(run.id())
                .runbook()
                .stackFiles()
                .preflight(outages.scope().cluster().stack().id());
        if (listed.isEmpty()) {
            return;
        }
        List<Occasion> occasions = new ArrayList<>();
        groups.forEach(going -> occasions.add(new Occasion("reboot {{node}}", going, FindingSeverity.BLOCKS)));
        List<String> off = outages.poweredOff();
        if (!off.isEmpty() && outages.isWholeShutdown(off)) {
            occasions.add(new Occasion("shutdown", off, FindingSeverity.NEEDS_CONSENT));
        }
        WarningKinds kinds = warnings.find(run);
        List<RecordedCheck> checks = new ArrayList<>();
        for (Occasion occasion : occasions) {
            for (Preflight check : listed) {
                // the plan of a series merges the checks of its turns by id
                String id = ID + occasions.indexOf(occasion) + "/" + check.name();
                checks.add(kinds.tolerate(run(run, outages, id, check, occasion)));
            }
        }
        run.memory().checks().replace(ID, checks);
    }

    private RecordedCheck run(Run run, Outages outages, String id, Preflight check, Occasion occasion) {
        RunScope scope = outages.scope();
        String script = StackFiles.folderOf(scope.cluster().stack().id()) + check.script();
        String line = FilledLine.of(script + " " + occasion.arguments()).fill(Map.of("node", occasion.going()));
        boolean onBattery = run.power().isBatteryShutdown();
        Command command = Command.readOnly("check", line, onBattery ? TIMEOUT_ON_BATTERY : TIMEOUT);
        RunScripts sender = scripts.forStep(run);
        Function<Target, CommandResult> ask = target -> onBattery
                ? sender.runner().run(target, command)
                : sender.runner().runProbe(target, command);
        CheckOutput output = new CheckOutput(check.name(), scope.cluster());
        List<CheckResult> found = check.asksEvery()
                ? output.readPerNode(run.nodes(scope.targets(occasion.going())).ask(ask))
                : List.of(output.readForCluster(sender.firstAnswer(
                        line,
                        scope.targets(MayStopScript.candidates(outages.actions(), scope, occasion.going())),
                        ask,
                        StackPreflight::isFinal)));
        CheckDefinition order = new CheckDefinition("", check.asksEvery(), "", Duration.ZERO, true, occasion.worst());
        return new RecordedCheck(
                id,
                check.name(),
                order,
                line,
                run.now(),
                found.stream()
                        .map(result -> result.with(CheckHint.NOTE_ON_BATTERY))
                        .toList());
    }

    /** Whether to stop trying further nodes. A check that timed out would probably hang on those too. */
    private static boolean isFinal(CommandResult result) {
        return CheckOutput.isAnswer(result) || result instanceof CommandResult.TimedOut;
    }
}
