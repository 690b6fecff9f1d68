package io.quiesce.steps.drawn;

import static io.quiesce.steps.support.StepFailureReason.ANSWERS_DIFFER;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunValues;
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

    private final RunValues values;
    private final CommandTurns turns;
    private final PlanCheck plans;
    private final DeployedScripts scripts;
    private final CommandTargets targets;
    private final MayStop mayStop;
    private final DeployedDiagram diagrams;
    private final SentSteps steps;
    private final HookGate hookGate;

    DrawnCommand(
            RunValues values,
            CommandTurns turns,
            PlanCheck plans,
            DeployedScripts scripts,
            CommandTargets targets,
            MayStop mayStop,
            DeployedDiagram diagrams,
            SentSteps steps,
            HookGate hookGate) {
        this.values = values;
        this.turns = turns;
        this.plans = plans;
        this.scripts = scripts;
        this.targets = targets;
        this.mayStop = mayStop;
        this.diagrams = diagrams;
        this.steps = steps;
        this.hookGate = hookGate;
    }

    /**
     * @param bean the bean name of the step in the diagram
     * @param variable maps the name of the answer to the process variable that gets it
     */
    Outcome run(StepContext context, String bean, UnaryOperator<String> variable) {
        return askUnlessBegun(context, Step.nameOf(RunCommand.class), disrupted(context))
                .orElseGet(() -> send(context, bean, variable, () -> plans.requirePlanned(context, bean)));
    }

    /** Repeats the change of an earlier step on these nodes in parallel, on behalf of the step {@code stopAgain}. */
    public Outcome repeat(StepContext context, DrawnAction change, List<Target> nodes) {
        Map<String, String> inputs = new HashMap<>(change.inputs());
        inputs.keySet().retainAll(Set.of("command", "within", "exitCodes"));
        if (!change.input("onFailure").equals("note")) {
            inputs.put("after", change.input("after"));
            inputs.put("askOn", change.input("askOn"));
        }
        inputs.put("acts", "yes");
        inputs.put("nodes", nodes.stream().map(Target::node).collect(Collectors.joining(",")));
        return askUnlessBegun(context, change.name(), nodes)
                .orElseGet(() -> send(
                        context.with(inputs),
                        SharedSteps.RUN_COMMAND,
                        UnaryOperator.identity(),
                        () -> plans.requirePlanned(context, SharedSteps.STOP_AGAIN)));
    }

    /** Returns the nodes that the property {@code disrupts} of the step names. */
    private List<Target> disrupted(StepContext context) {
        List<DrawnAction> marked = diagrams.readForRun(context.runId()).actions().stream()
                .filter(action -> action.element().equals(context.step()))
                .filter(action -> DrawnDisruption.selectorOf(action).isPresent())
                .toList();
        if (marked.isEmpty()) {
            return List.of();
        }
        RunScope scope = RunScope.of(context);
        String command = context.inputs().getOrDefault("command", "").strip();
        List<String> path = steps.pathOf(context.workId());
        return marked.stream()
                .filter(action -> action.path().equals(path))
                .flatMap(action -> DrawnDisruption.selectorOf(action).stream())
                .flatMap(selector -> scope.targets(scope.remainingNodes(selector)).stream())
                .filter(target -> !RebootSettings.isHook(command)
                        || scope.cluster()
                                .rebootOf(target.node())
                                .lineFor(command)
                                .isPresent())
                .toList();
    }

    /** Asks whether the cluster can spare the nodes. A change that has begun is polled to its end without asking. */
    private Optional<Outcome> askUnlessBegun(StepContext context, String step, List<Target> going) {
        return going.isEmpty() || hasBegun(context) ? Optional.empty() : mayStop.ask(context, step, going);
    }

    private boolean hasBegun(StepContext context) {
        return values.progress(context)
                .filter(progress -> !progress.begun().isEmpty())
                .isPresent();
    }

    private Outcome send(StepContext context, String bean, UnaryOperator<String> variable, Runnable requirePlanned) {
        RunScope scope = RunScope.of(context);
        ParsedCommand order = targets.narrow(
                context,
                CommandInputParser.read(
                        context, CommandSpec.of(bean, context.inputs()), scope, values.placeholders(scope)));
        if (order.targets().isEmpty()) {
            return keepAnswer(context, order, variable, List.of());
        }
        if (order.isChange()) {
            requirePlanned.run();
        }
        if (order.line().equals(RebootSettings.AFTER_HOOK) && !hasBegun(context)) {
            return hookGate.check(context, order.targets())
                    .orElseGet(() -> beginHook(context.fromNow(), order, variable));
        }
        return takeTurn(context, order, variable);
    }

    /**
     * Starts {@code reboot.after}. Its timeout counts from the first round that passed the {@link HookGate}, even if
     * that round sent nothing.
     */
    private Outcome beginHook(StepContext context, ParsedCommand order, UnaryOperator<String> variable) {
        Outcome outcome = takeTurn(context, order, variable);
        if (values.progress(context).isEmpty()) {
            values.save(context, CommandProgress.from(context.since()));
        }
        return outcome;
    }

    private Outcome takeTurn(StepContext context, ParsedCommand order, UnaryOperator<String> variable) {
        RunScripts sender = scripts.forStep(context);
        CommandTurns.Round round =
                turns.next(context, order.withTimeoutOfAtLeast(sender.timeoutOf(order.line())), sender);
        if (round.again().isPresent()) {
            return Outcome.again(round.again().get());
        }
        if (round.failure().isPresent()) {
            return failed(context, order, variable, round.failure().get());
        }
        Set<List<String>> different = new HashSet<>(round.answers().values());
        if (different.size() > 1) {
            return failed(context, order, variable, disagreement(order, round.answers()));
        }
        return keepAnswer(
                context, order, variable, different.stream().findFirst().orElse(List.of()));
    }

    private Outcome failed(StepContext context, ParsedCommand order, UnaryOperator<String> variable, Failure failure) {
        return Outcome.failed(failure, keepAnswer(context, order, variable, List.of()));
    }

    /** Stores the answer for later commands and the diagram. Even an empty answer must replace the previous one. */
    private Outcome.Done keepAnswer(
            StepContext context, ParsedCommand order, UnaryOperator<String> variable, List<String> answer) {
        Optional<String> name = order.expected().keepAs();
        if (name.isEmpty()) {
            return new Outcome.Done(Map.of(), Map.of());
        }
        values.save(context.runId(), name.get(), answer);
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
