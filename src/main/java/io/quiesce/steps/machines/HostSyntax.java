package io.quiesce.steps.machines;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.ScriptSyntax;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.steps.machines.SeriesReadings.Readings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Has each host parse the users' scripts that it will run, so that none fails only after a drain. */
final class HostSyntax {

    private HostSyntax() {}

    /** A host that does not answer gets no finding: other probes report it. */
    static List<Finding> errors(
            Run run, Collection<Target> nodes, NeededPrograms programs, ScriptFiles shipped, Readings readings) {
        boolean isOnBattery = run.power().isBatteryShutdown() || run.power().isShutdownPreview();
        List<Finding> findings = new ArrayList<>();
        run.nodes(nodes)
                .ifAny()
                .ask(target -> {
                    List<ScriptSyntax.Source> own = programs.scriptsOn(target.node()).stream()
                            .flatMap(ScriptSyntax::sourcesOf)
                            .filter(source -> !shipped.has(source.name(), source.text()))
                            .distinct()
                            .toList();
                    return own.isEmpty()
                            ? Map.<String, String>of()
                            : readings.get(List.of(target, own), () -> parse(run, target, own));
                })
                .forEach((target, errors) -> errors.forEach((script, message) -> findings.add(Finding.of(
                        isOnBattery ? FindingSeverity.INFORMS : FindingSeverity.BLOCKS,
                        target.node(),
                        HostCode.SYNTAX_ERROR,
                        script,
                        message))));
        return findings;
    }

    private static Map<String, String> parse(Run run, Target target, List<ScriptSyntax.Source> sources) {
        return run.runner().run(target, ScriptSyntax.command(sources)) instanceof Exited exited
                ? ScriptSyntax.errors(exited.out().text())
                : Map.of();
    }
}
