package io.quiesce.runbooks.rules;

import io.quiesce.core.command.FilledLine;
import io.quiesce.core.command.ShellLine;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.StepInput;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.GivenInputs;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;

/** Checks the command lines that an editor wrote, in tasks and in calls. */
final class CommandRules {

    static final List<String> LINES = List.of("command", "before", "after");

    /** From this version on, the template has no default for the input {@code acts}. */
    private static final int FIRST_VERSION_WITHOUT_DEFAULT = 5;

    /** The work units charged for each unit of {@link ShellLine#effort}. Covers all checks that parse the line. */
    private static final int UNITS_PER_SHELL_STEP = 60;

    private final Contents contents;
    private final Map<Diagram, Set<String>> untrusted = new HashMap<>();

    CommandRules(Contents contents) {
        this.contents = contents;
    }

    Stream<Violation> violations(GivenInputs given) {
        if (!given.step().sendsCommand()) {
            return Stream.empty();
        }
        Map<String, String> constants = given.constants();
        Stream<Violation> ofLines = LINES.stream()
                .filter(constants::containsKey)
                .flatMap(input -> {
                    String line = constants.getOrDefault(input, "");
                    contents.budget().spend(UNITS_PER_SHELL_STEP * ShellLine.effort(line));
                    return changeAsRead(given, input, line).or(() -> valueAsCode(given, line)).stream();
                });
        return Stream.concat(unanswered(given).stream(), ofLines);
    }

    private static Optional<Violation> unanswered(GivenInputs given) {
        String version =
                given.where().element().getAttributeValueNs(BpmnModelConstants.CAMUNDA_NS, "modelerTemplateVersion");
        boolean mustAnswer = version != null
                && version.matches("\\d{1,9}")
                && Integer.parseInt(version) >= FIRST_VERSION_WITHOUT_DEFAULT;
        return given.step()
                .input("acts")
                .filter(changeInput ->
                        mustAnswer && !changeInput.ofCall() && !given.texts().containsKey(changeInput))
                .map(changeInput -> given.where()
                        .violation(
                                Rule.REFUSED_VALUE,
                                "'%s' has no answer.".formatted(changeInput.label()),
                                "Choose yes or no."));
    }

    /**
     * Refuses a known change that is declared as read-only. A read-only command may run before the approval, and is
     * sent again when its answer is lost.
     */
    private static Optional<Violation> changeAsRead(GivenInputs given, String input, String line) {
        // a call that does not say, or gives an expression, counts as a change
        boolean isChangeByDefault = given.step().destructive()
                && given.step().input("acts").map(StepInput::ofCall).orElse(true);
        boolean isChange = given.constants()
                .getOrDefault("acts", isChangeByDefault ? "yes" : "no")
                .equals("yes");
        return isChange && input.equals("command")
                ? Optional.empty()
                : ShellWords.findChangingProgram(line)
                        .map(
                                program -> input.equals("command")
                                                && given.step().input("acts").isPresent()
                                        ? given.where()
                                                .violation(
                                                        Rule.REFUSED_VALUE,
                                                        "'%s' changes something, and the task says that its command only reads."
                                                                .formatted(program),
                                                        "Answer 'Does it change something?' with yes, and draw the task after the approval.")
                                        : given.where()
                                                .violation(
                                                        Rule.REFUSED_VALUE,
                                                        "'%s' changes something, and '%s' must only read."
                                                                .formatted(program, input),
                                                        "Move the change into a task of its own, with the template 'Run command, ask if it fails'."));
    }

    private Optional<Violation> valueAsCode(GivenInputs given, String line) {
        // the step's own check reports what is wrong with the line whatever its values are
        if (FilledLine.of(line).names().isEmpty()
                || given.step().check().refusal(given.constants()).isPresent()) {
            return Optional.empty();
        }
        Set<String> names = untrusted.computeIfAbsent(given.where().diagram(), this::untrustedIn);
        return FilledLine.of(line).codeFault(names::contains).map(given::refused);
    }

    /** Returns the fields of the start forms and the answers of hosts, in all runbooks that reach the process. */
    private Set<String> untrustedIn(Diagram diagram) {
        Set<String> names = new HashSet<>();
        for (Diagram runbook : contents.runbooksOf(diagram)) {
            runbook.childrenOf(runbook.process(), StartEvent.class)
                    .forEach(start -> names.addAll(contents.submittedBy(start.getCamundaFormRef())));
            contents.reachedFrom(runbook).stream()
                    .flatMap(phase -> phase.all(ServiceTask.class))
                    .forEach(task -> names.addAll(contents.namedBy(task)));
            contents.reachedFrom(runbook).stream()
                    .flatMap(phase -> phase.all(CallActivity.class))
                    .forEach(call -> CallActivityInputs.answerName(call).ifPresent(names::add));
        }
        return names;
    }
}
