package io.quiesce.steps.drawn;

import static io.quiesce.steps.support.StepFailureReason.ERROR_OUTPUT;
import static io.quiesce.steps.support.StepFailureReason.INVALID_INPUT;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.UNREADABLE_ANSWER;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.remote.hosts.CheckOutput;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.InputHelp;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Placeholders;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunWarnings;
import io.quiesce.steps.support.SkippedHosts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.springframework.stereotype.Component;

@Described(
        name = "Poll with the command",
        internal = true,
        version = 2,
        text = "Polls the nodes for outstanding work, with the command that is set on the call of Wait until.",
        check = CommandInputs.class,
        parts = Drains.class,
        inputs = {
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = "The nodes that may be asked. " + InputHelp.NODES,
                    kind = InputKind.TEXT,
                    required = true,
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "ask",
                    label = "Which of them are asked?",
                    group = "Where",
                    text = "every: the wait ends when nothing is left on any of them. first: only the first node that "
                            + "answers is asked, which suits a command that speaks for the whole cluster.",
                    kind = InputKind.CHOICE,
                    variable = true,
                    choices = {SampleCommand.EVERY, "first"},
                    defaultValue = SampleCommand.EVERY,
                    ofCall = true),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = "A read-only command, which is run repeatedly. " + InputHelp.COMMAND,
                    kind = InputKind.TEXT,
                    required = true,
                    variable = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE,
                    ofCall = true),
            @Described.Input(
                    name = "left",
                    label = "What is left?",
                    group = "What",
                    text =
                            "check: the objects that a check names, until it is OK. code: nothing once the command exits 0. text: the number that it prints. lines: the "
                                    + "lines that it prints. /name/of/field: the number or the list in a field of the JSON "
                                    + "document that it prints. 0.0, [] and {} mean that nothing is left, and so does grep or "
                                    + "pgrep that finds nothing.",
                    kind = InputKind.TEXT,
                    variable = true,
                    pattern = AwaitedCheck.FORM + "|" + AnswerFormat.PATTERN,
                    message = "is neither check, code, text, lines nor the path to a field such as /a/b",
                    defaultValue = "code",
                    ofCall = true),
            @Described.Input(
                    name = "errorOutput",
                    label = "Error output is",
                    group = "What",
                    text =
                            "suspect: if the command says that nothing is left and also prints on standard error, a "
                                    + "person is asked. harmless: the command prints there even when all is well, as ceph does.",
                    kind = InputKind.CHOICE,
                    variable = true,
                    choices = {"suspect", SampleCommand.HARMLESS},
                    defaultValue = "suspect",
                    ofCall = true),
            @Described.Input(
                    name = "unit",
                    label = "What is counted",
                    group = "What",
                    text = "In the plural, such as placement groups.",
                    kind = InputKind.TEXT,
                    variable = true,
                    defaultValue = "things",
                    ofCall = true)
        },
        doneWhen = "drained")
@Component
record SampleCommand(Drains drains, DeployedScripts deployed, FailedDrains failedDrains, RunWarnings warnings)
        implements Step {

    static final String EVERY = "every";
    static final String HARMLESS = "harmless";

    /** Failures bear the name of the phase that an editor calls, not that of this step. */
    private static final String PHASE_NAME = "Wait until";

    private static final String SKIPPING = "The run continues without knowing whether anything is left to wait for.";
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    @Override
    public Outcome run(Run run) {
        return sample(run, DrawnChanges.nodesToPassOver(run), (unit, left, rows, sentence, isHopeless) -> {
            Outcome polled = drains.recordPoll(run, unit, left, rows, sentence, isHopeless);
            if (isHopeless && failedDrains.deferToReboot(run)) {
                run.note("The drain has failed, so the node is not taken down. " + sentence);
                return Outcome.done(Map.of("drained", true));
            }
            return polled;
        });
    }

    /** Turns what is left into the outcome of the step, like {@link Drains#recordPoll}. */
    @FunctionalInterface
    interface Verdict {
        Outcome decide(String unit, long left, List<DrainRow> rows, String sentence, boolean isHopeless);
    }

    /** @param passedOver nodes that count as skipped */
    Outcome sample(Run run, Collection<String> passedOver, Verdict verdict) {
        RunScope scope = RunScope.of(run);
        List<Target> remaining = ChosenNodes.select(run, scope);
        List<Target> chosen = remaining.isEmpty()
                ? scope.remainingOrLost(run.input("nodes"), run.participants().absentFor(Absence.LOST))
                : remaining;
        String line = specOf(run).command();
        if (chosen.isEmpty()) {
            throw refusal(line, "All nodes that could answer were left out when the run was started.");
        }
        Map<String, List<String>> placeholders = Placeholders.read(scope, run.memory());
        RunScripts scripts = deployed.forStep(run);
        Function<Target, CommandResult> ask =
                target -> scripts.runner().runProbe(target, command(line, target, placeholders));
        CommandInputs.valueFault(line, scope, placeholders).ifPresent(fault -> {
            throw refusal(line, fault);
        });
        // a line that cannot be filled in is refused here, and not in the threads that ask the nodes
        chosen.forEach(target -> command(line, target, placeholders));
        Poll poll = new Poll(run, new CheckOutput(PHASE_NAME, scope.cluster()), placeholders);
        Set<String> skipped = run.participants().absentFor(Absence.NOT_UP);
        skipped.addAll(passedOver);
        if (poll.asksEvery() && !chosen.isEmpty()) {
            List<Target> targets = SkippedHosts.without(skipped, chosen);
            if (targets.isEmpty()) {
                return verdict.decide(poll.unit(), 0, List.of(), "", false);
            }
            run.nodes(targets).ask(ask).forEach(poll::add);
        } else {
            scripts.firstAnswer(line, SkippedHosts.candidates(skipped, chosen), ask, poll::isAnswer)
                    .forEach(poll::add);
        }
        return poll.outcome(verdict);
    }

    private static CommandSpec specOf(Run run) {
        return CommandSpec.of(SharedSteps.SAMPLE_COMMAND, run.inputs());
    }

    private static Command command(String line, Target target, Map<String, List<String>> placeholders) {

        try {
            return Command.readOnly("wait-until", FilledLine.of(line).forNode(target.node(), placeholders), DEADLINE);
        } catch (IllegalArgumentException unusable) {
            throw refusal(line, CommandInputs.lineFault(line, unusable));
        }
    }

    private static StepRefusedException refusal(String line, String why) {
        return new StepRefusedException(Failure.of(INVALID_INPUT, PHASE_NAME, "Nothing was sent. " + why)
                .withCommand(line, "")
                .withSkipMeaning(SKIPPING));
    }

    /** Collects the answers of one poll. */
    private final class Poll {

        private final Run run;
        private final CheckOutput checkOutput;
        private final Map<String, List<String>> placeholders;
        private final Map<Target, CheckResult> checked = new TreeMap<>();
        private final Map<Target, OutstandingWork> left = new TreeMap<>();
        private final Map<Target, String> silent = new TreeMap<>();
        private final Map<Target, String> withErrorOutput = new TreeMap<>();

        Poll(Run run, CheckOutput checkOutput, Map<String, List<String>> placeholders) {
            this.run = run;
            this.checkOutput = checkOutput;
            this.placeholders = placeholders;
        }

        private boolean awaitsCheck() {
            return AwaitedCheck.FORM.equals(run.inputs().get("left"));
        }

        String unit() {
            return run.inputs().getOrDefault("unit", "things");
        }

        boolean asksEvery() {
            return specOf(run).asksEveryNode();
        }

        /** An unreadable answer counts, so that {@link #add} reports it. */
        boolean isAnswer(CommandResult result) {
            if (awaitsCheck()) {
                return checkOutput.read("", "", result).status() != CheckStatus.UNKNOWN;
            }
            try {
                return result instanceof Exited exited && work(exited).isPresent();
            } catch (IllegalArgumentException unreadable) {
                return true;
            }
        }

        private Optional<OutstandingWork> work(Exited exited) {
            return OutstandingWork.of(run.inputs().getOrDefault("left", AnswerFormat.CODE), line(), exited);
        }

        void add(Target target, CommandResult result) {
            if (awaitsCheck()) {
                addCheck(target, result);
            } else {
                addCount(target, result);
            }
        }

        private void addCheck(Target target, CommandResult result) {
            CheckResult check = checkOutput.read(target.node(), target.node(), result);
            if (check.status() == CheckStatus.UNKNOWN) {
                silent.put(target, check.sentence().replaceFirst("\\.$", ""));
            } else {
                checked.put(target, warnings.find(run).tolerate(line(), check));
            }
        }

        private void addCount(Target target, CommandResult result) {
            Optional<OutstandingWork> work = result instanceof Exited exited ? read(target, exited) : Optional.empty();
            if (work.isEmpty()) {
                silent.put(target, Reading.endingText(result));
                return;
            }
            left.put(target, work.get());
            Exited exited = (Exited) result;
            if (!exited.err().text().isBlank() && !HARMLESS.equals(run.inputs().get("errorOutput"))) {
                withErrorOutput.put(
                        target,
                        "it says that nothing is left, but printed the error '%s'".formatted(Reading.lastLine(exited)));
            }
        }

        private Optional<OutstandingWork> read(Target target, Exited exited) {
            try {
                return work(exited);
            } catch (IllegalArgumentException unreadable) {
                throw new StepRefusedException(
                        failure(UNREADABLE_ANSWER, Map.of(target, String.valueOf(unreadable.getMessage()))));
            }
        }

        Outcome outcome(Verdict verdict) {
            if ((left.isEmpty() && checked.isEmpty()) || (asksEvery() && !silent.isEmpty())) {
                return Outcome.transientFailure(failure(NO_ANSWER, silent));
            }
            if (awaitsCheck()) {
                DrawnChanges.checked(run, checked.values(), asksEvery());
                AwaitedCheck check = new AwaitedCheck(List.copyOf(checked.values()), asksEvery());
                return verdict.decide(unit(), check.left(), check.rows(), check.sentence(), check.isHopeless());
            }
            long total =
                    left.values().stream().mapToLong(OutstandingWork::number).sum();
            if (total == 0 && !withErrorOutput.isEmpty()) {
                return Outcome.transientFailure(failure(ERROR_OUTPUT, withErrorOutput));
            }

            return verdict.decide(unit(), total, rows(), "", false);
        }

        private List<DrainRow> rows() {
            // a node that answers for the whole cluster is not the location of the items, so do not name it
            boolean isOfCluster = !asksEvery();
            List<DrainRow> rows = new ArrayList<>();
            left.forEach((target, work) -> {
                work.names().forEach(name -> rows.add(new DrainRow(name, isOfCluster ? "" : target.node(), "")));
                if (left.size() > 1 && work.names().isEmpty() && work.number() > 0) {
                    rows.add(new DrainRow(work.number() + " " + unit(), target.node(), ""));
                }
            });
            return rows;
        }

        private Failure failure(FailureReason reason, Map<Target, String> why) {
            String sent = why.keySet().stream()
                    .findFirst()
                    .map(target -> command(line(), target, placeholders).line())
                    .orElse(line());
            return Failures.onNodes(reason, PHASE_NAME, why, SKIPPING).withCommand(sent, "");
        }

        private String line() {
            return specOf(run).command();
        }
    }
}
