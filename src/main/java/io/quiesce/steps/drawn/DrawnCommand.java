package io.quiesce.steps.drawn;

import static io.quiesce.steps.support.StepFailureReason.ANSWERS_DIFFER;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.CommandMemos;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Placeholders;
import io.quiesce.steps.support.RunScope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Runs a diagram's command line on nodes, for {@link RunCommand} and {@link ActByCommand}. */
@Component
public final class DrawnCommand {

    private final CommandTurns turns;
    private final DeployedScripts scripts;
    private final MayStop mayStop;
    private final DeployedDiagram diagrams;
    private final SentSteps steps;
    private final HookGate hookGate;
    private final RepeatedWaits waits;

    DrawnCommand(
            CommandTurns turns,
            DeployedScripts scripts,
            MayStop mayStop,
            DeployedDiagram diagrams,
            SentSteps steps,
            HookGate hookGate,
            RepeatedWaits waits) {
        this.turns = turns;
        this.scripts = scripts;
        this.mayStop = mayStop;
        this.diagrams = diagrams;
        this.steps = steps;
        this.hookGate = hookGate;
        this.waits = waits;
    }

    /**
     * @param bean the bean name of the step in the diagram
     * @param variable maps the name of the answer to the process variable that gets it
     */
    Outcome run(Run run, String bean, UnaryOperator<String> variable) {
        String step = Step.nameOf(RunCommand.class);
        Optional<DrawnAction> marked = disruption(run);
        List<Target> going = marked.map(action -> disrupted(run, action)).orElse(List.of());
        return marked.filter(action -> DrawnDisruption.followsDrain(action) && !hasBegun(run))
                .flatMap(_ ->
                        waits.awaitFailedDrain(run, Target.names(going)).or(() -> mayStop.awaitDrain(run, step, going)))
                .or(() -> askUnlessBegun(run, step, going))
                .orElseGet(() -> send(run, bean, variable, () -> run.requirePlanned(bean)));
    }

    /** Repeats the change of an earlier step on these nodes in parallel, on behalf of the step {@code stopAgain}. */
    public Outcome repeat(Run run, DrawnAction change, List<Target> nodes) {
        Map<String, String> inputs = new HashMap<>(change.inputs());
        inputs.keySet().retainAll(Set.of("command", "within", "exitCodes"));
        if (!change.input("onFailure").equals("note")) {
            inputs.put("after", change.input("after"));
            inputs.put("askOn", change.input("askOn"));
        }
        inputs.put("acts", "yes");
        inputs.put("nodes", nodes.stream().map(Target::node).collect(Collectors.joining(",")));
        return askUnlessBegun(run, change.name(), nodes)
                .orElseGet(() -> send(
                        run.with(inputs),
                        SharedSteps.RUN_COMMAND,
                        UnaryOperator.identity(),
                        () -> run.requirePlanned(SharedSteps.STOP_AGAIN)));
    }

    /** Returns the step as it is drawn, if it has the property {@code disrupts}. */
    private Optional<DrawnAction> disruption(Run run) {
        return diagrams.readForRun(run.id()).actions().stream()
                .filter(action -> action.element().equals(run.step()))
                .filter(DrawnDisruption::isMarked)
                .filter(action -> action.path().equals(steps.pathOf(run.workId())))
                .findFirst();
    }

    private static List<Target> disrupted(Run run, DrawnAction action) {
        RunScope scope = RunScope.of(run);
        String command = run.inputs().getOrDefault("command", "").strip();
        return DrawnDisruption.selectorOf(action).stream()
                .flatMap(selector -> scope.targets(scope.remainingNodes(selector)).stream())
                .filter(target -> !RebootSettings.isHook(command)
                        || scope.cluster()
                                .rebootOf(target.node())
                                .lineFor(command)
                                .isPresent())
                .toList();
    }

    /** Asks whether the cluster can spare the nodes. A change that has begun is polled to its end without asking. */
    private Optional<Outcome> askUnlessBegun(Run run, String step, List<Target> going) {
        return going.isEmpty() || hasBegun(run) ? Optional.empty() : mayStop.ask(run, step, going);
    }

    private boolean hasBegun(Run run) {
        return CommandMemos.progress(run)
                .filter(progress -> !progress.begun().isEmpty())
                .isPresent();
    }

    private Outcome send(Run run, String bean, UnaryOperator<String> variable, Runnable requirePlanned) {
        RunScope scope = RunScope.of(run);
        ParsedCommand order = CommandTargets.narrow(
                run,
                CommandInputParser.read(
                        run, CommandSpec.of(bean, run.inputs()), scope, Placeholders.read(scope, run.memory())));
        if (order.targets().isEmpty()) {
            return keepAnswer(run, order, variable, List.of());
        }
        if (order.isChange()) {
            requirePlanned.run();
        }
        if (order.line().equals(RebootSettings.AFTER_HOOK) && !hasBegun(run)) {
            return hookGate.check(run, order.targets()).orElseGet(() -> beginHook(run.fromNow(), order, variable));
        }
        return takeTurn(run, order, variable);
    }

    /**
     * Starts {@code reboot.after}. Its timeout counts from the first round that passed the {@link HookGate}, even if
     * that round sent nothing.
     */
    private Outcome beginHook(Run run, ParsedCommand order, UnaryOperator<String> variable) {
        Outcome outcome = takeTurn(run, order, variable);
        if (CommandMemos.progress(run).isEmpty()) {
            CommandMemos.save(run, CommandProgress.from(run.since()));
        }
        return outcome;
    }

    private Outcome takeTurn(Run run, ParsedCommand order, UnaryOperator<String> variable) {
        RunScripts sender = scripts.forStep(run);
        CommandTurns.Round round = turns.next(run, order.withTimeoutOfAtLeast(sender.timeoutOf(order.line())), sender);
        if (round.again().isPresent()) {
            return Outcome.again(round.again().get());
        }
        if (round.failure().isPresent()) {
            return failed(run, order, variable, round.failure().get());
        }
        Set<List<String>> different = new HashSet<>(round.answers().values());
        if (different.size() > 1) {
            return failed(run, order, variable, disagreement(order, round.answers()));
        }
        return keepAnswer(run, order, variable, different.stream().findFirst().orElse(List.of()));
    }

    private Outcome failed(Run run, ParsedCommand order, UnaryOperator<String> variable, Failure failure) {
        return Outcome.failed(failure, keepAnswer(run, order, variable, List.of()));
    }

    /** Stores the answer for later commands and the diagram. Even an empty answer must replace the previous one. */
    private Outcome.Done keepAnswer(Run run, ParsedCommand order, UnaryOperator<String> variable, List<String> answer) {
        Optional<String> name = order.expected().keepAs();
        if (name.isEmpty()) {
            return new Outcome.Done(Map.of(), Map.of());
        }
        run.memory().put(Placeholders.GIVEN, name.get(), answer);
        return new Outcome.Done(Map.of(variable.apply(name.get()), String.join(" ", answer)), Map.of());
    }

    private static Failure disagreement(ParsedCommand order, Map<String, List<String>> answers) {
        Map<Target, String> problems = new TreeMap<>();
        for (Target target : order.targets()) {
            List<String> answer = answers.get(target.node());
            if (answer != null) {
                problems.put(
                        target, "it answered '%s', and the nodes do not agree".formatted(String.join(" ", answer)));
            }
        }
        return order.failureOn(ANSWERS_DIFFER, problems);
    }
}
