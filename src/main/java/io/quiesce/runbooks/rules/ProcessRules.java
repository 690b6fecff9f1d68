package io.quiesce.runbooks.rules;

import io.quiesce.core.facts.Finding;
import io.quiesce.record.transcript.Question;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.jspecify.annotations.Nullable;

/** Checks the id and settings of a process, and that its user tasks keep their answers in local variables. */
final class ProcessRules {

    private ProcessRules() {}

    static Stream<Violation> startablePhase(Contents contents) {
        return contents.all()
                .filter(Diagram::isStartable)
                .filter(diagram -> !takesLock(diagram))
                .map(diagram -> diagram.violation(
                        Rule.STARTABLE_PHASE,
                        diagram.process(),
                        "The process can be started by people and does not lock its cluster.",
                        "Make Lock cluster its first task, or clear 'Startable' in the Modeler's group Tasklist if it is a"
                                + " phase that others call."));
    }

    static Stream<Violation> unknownRunbook(Contents contents) {
        return contents.all()
                .filter(ProcessRules::isRunbook)
                .filter(diagram ->
                        contents.originals().findOriginal(diagram.id()).isEmpty())
                .map(diagram -> diagram.violation(
                        Rule.UNKNOWN_RUNBOOK,
                        diagram.process(),
                        "The process id matches no shipped runbook, no copy of one, and no stack in the inventory.",
                        ("Use the id of the original runbook, followed by a hyphen and a suffix: %s."
                                        + " For your own stack, begin the id with the stack's name and a hyphen.")
                                .formatted(contents.originals().ids().stream()
                                        .sorted()
                                        .map(id -> id + "-…")
                                        .collect(Collectors.joining(", ")))));
    }

    static boolean isRunbook(Diagram diagram) {
        return diagram.isStartable() && takesLock(diagram);
    }

    private static boolean takesLock(Diagram diagram) {
        return diagram.all(ServiceTask.class).anyMatch(ProcessRules::isLockStep);
    }

    static boolean isLockStep(FlowElement element) {
        return element instanceof ServiceTask task
                && Diagram.bean(task).filter(Contents.LOCK_STEP::equals).isPresent();
    }

    static Stream<Violation> historyTimeToLive(Contents contents) {
        return contents.all()
                .filter(diagram -> isBlank(diagram.process().getCamundaHistoryTimeToLiveString()))
                .map(diagram -> diagram.violation(
                        Rule.HISTORY_TIME_TO_LIVE,
                        diagram.process(),
                        "The process does not say how long its history is kept.",
                        "Set 'History cleanup: time to live' of the process, such as P180D."));
    }

    static Stream<Violation> unknownPurpose(Contents contents) {
        return contents.all()
                .filter(diagram -> RunbookPurpose.declaredBy(diagram.process()).isEmpty())
                .flatMap(diagram -> ExtensionProperty.findNonBlank(diagram.process(), RunbookPurpose.PROPERTY)
                        .map(value -> diagram.violation(
                                Rule.REFUSED_VALUE,
                                diagram.process(),
                                "The property %s is '%s', expected shutdown, restart or other."
                                        .formatted(RunbookPurpose.PROPERTY, Finding.abridged(value)),
                                "Correct it under 'Extension properties' of the process."))
                        .stream());
    }

    static Stream<Violation> decisionNotLocal(Contents contents) {
        return contents.elements(UserTask.class).stream()
                .filter(task ->
                        ExtensionProperty.find(task.element(), "choices").isPresent())
                .flatMap(ProcessRules::missingLocals);
    }

    static Stream<Violation> questionMisfit(Contents contents) {
        return contents.elements(UserTask.class).stream()
                .flatMap(task -> ExtensionProperty.findNonBlank(task.element(), Question.PROPERTY)
                        .flatMap(declared -> Question.refusal(
                                task.element().getId(),
                                declared,
                                DrawnQuestion.of(task.element()).choices()))
                        .map(
                                problem -> task.violation(
                                        Rule.QUESTION_MISFIT,
                                        problem,
                                        "Set the property questionType to the question that the task asks, or to custom for a question of your own."))
                        .stream());
    }

    private static Stream<Violation> missingLocals(Located<UserTask> task) {
        return Stream.of("decision", "comment")
                .filter(variable -> !Diagram.inputs(task.element()).containsKey(variable))
                .map(variable -> task.violation(
                        Rule.DECISION_NOT_LOCAL,
                        "The task has choices, but no '%s' of its own, so that it would read the answer of an earlier task."
                                .formatted(variable),
                        "Give it an empty input parameter '%s'.".formatted(variable)));
    }

    private static boolean isBlank(@Nullable String text) {
        return text == null || text.isBlank();
    }
}
