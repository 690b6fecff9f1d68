package io.quiesce.steps.drawn;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.remote.hosts.CheckOutput;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.Placeholders;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunWarnings;
import io.quiesce.steps.support.SkippedHosts;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Runs a check once on its nodes. Thread-safe. */
@Component
record CheckRunner(DeployedScripts deployedScripts, RunWarnings warnings) {

    /** The maximum duration of one attempt, which occupies a thread and a connection. */
    private static final Duration MAX_TRY = Duration.ofMinutes(2);

    /**
     * Runs a check on the nodes that it selects. A node gets no result if people have skipped it, or if the check
     * refers to the inventory's health check and the node has none.
     *
     * @throws CheckNotSentException if the check has no node to run on, or its line cannot be filled in
     */
    RecordedCheck run(Run run, String id, String name, CheckDefinition order) {
        RunScope scope = RunScope.of(run);
        List<Target> chosen = targets(scope, order, run.participants());
        RecordedCheck check = run(run, id, name, order, chosen, deployedScripts.forStep(run));
        return warnings.find(run).tolerate(check);
    }

    /** Runs a check on the given nodes, with the given scripts. It tolerates nothing. */
    RecordedCheck run(Run run, String id, String name, CheckDefinition order, List<Target> chosen, RunScripts scripts) {
        RunScope scope = RunScope.of(run);
        Map<String, List<String>> placeholders = Placeholders.read(scope, run.memory());
        CommandInputs.valueFault(order.command(), scope, placeholders).ifPresent(fault -> {
            throw new CheckNotSentException(fault);
        });
        Duration deadline = Collections.min(List.of(order.within(), MAX_TRY));
        boolean isHealth = order.command().equals(RebootSettings.HEALTH_CHECK);
        Function<String, Optional<String>> lineOf = node ->
                isHealth ? scope.cluster().rebootOf(node).health() : Optional.of(filled(order, placeholders, node));
        Map<Target, Command> commands = new HashMap<>();
        chosen.forEach(target -> lineOf.apply(target.node())
                .ifPresent(line -> commands.put(
                        target, Command.readOnly("check", line, deadline).describedAs(name))));
        List<Target> targets = chosen.stream().filter(commands::containsKey).toList();
        Function<Target, CommandResult> ask =
                target -> scripts.runner().run(target, Objects.requireNonNull(commands.get(target)));

        CheckOutput output = new CheckOutput(name, scope.cluster());
        List<CheckResult> results = order.asksEvery() || targets.isEmpty()
                ? output.readPerNode(run.nodes(targets).ifAny().ask(ask))
                : List.of(output.readForCluster(
                        scripts.firstAnswer(order.command(), targets, ask, CheckOutput::isAnswer)));
        String line = lineOf.apply(targets.size() == 1 ? targets.get(0).node() : "NODE")
                .orElse(order.command());
        return new RecordedCheck(id, name, order, line, run.now(), results);
    }

    private static List<Target> targets(RunScope scope, CheckDefinition order, Participants taking) {
        Set<String> skipped = taking.absentFor(Absence.NOT_UP);
        scope.refusal(order.nodes()).ifPresent(why -> {
            throw new CheckNotSentException(why);
        });
        List<Target> targets = scope.remainingOrLost(order.nodes(), taking.absentFor(Absence.LOST));
        if (targets.isEmpty()) {
            throw new CheckNotSentException("All nodes that could answer were left out when the run was started.");
        }
        return order.asksEvery() ? SkippedHosts.without(skipped, targets) : SkippedHosts.candidates(skipped, targets);
    }

    private static String filled(CheckDefinition order, Map<String, List<String>> placeholders, String node) {

        try {
            return FilledLine.of(order.command()).forNode(node, placeholders);
        } catch (IllegalArgumentException unusable) {
            throw new CheckNotSentException(CommandInputs.lineFault(order.command(), unusable));
        }
    }
}
