package io.quiesce.runbooks.rules;

import io.quiesce.record.transcript.Question;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import io.quiesce.runbooks.rules.model.GivenInputs;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/** Refuses what a diagram leaves unsaid, where a default could differ from what its editor meant. */
final class OutdatedForms {

    /** The choices of the built-in questions that may also be those of an editor's own. */
    private static final Set<String> AMBIGUOUS = Set.of("retry", "wait", DrawnQuestion.APPROVE);

    private OutdatedForms() {}

    static Stream<Violation> violations(Contents contents) {
        return Stream.concat(
                contents.elements(UserTask.class).stream().flatMap(task -> undeclared(task).stream()),
                GivenInputs.findAll(contents).filter(GivenInputs::isOfCall).flatMap(call -> unsaid(call).stream()));
    }

    private static Optional<Violation> undeclared(Located<UserTask> task) {
        List<String> choices = DrawnQuestion.of(task.element()).choices();
        if (ExtensionProperty.findNonBlank(task.element(), Question.PROPERTY).isPresent()
                || Question.byDefault(task.element().getId(), choices) != Question.CUSTOM
                || Collections.disjoint(choices, AMBIGUOUS)) {
            return Optional.empty();
        }
        return Optional.of(task.violation(
                Rule.OUTDATED_FORM,
                "The task does not say which question it asks.",
                "Apply the question's template, or add the extension property questionType, such as resolve-failure,"
                        + " long-wait, or custom for a question of your own."));
    }

    private static Optional<Violation> unsaid(GivenInputs call) {
        return call.step()
                .input("ask")
                .filter(input -> call.step().bean().equals(SharedSteps.SAMPLE_COMMAND)
                        && !call.texts().containsKey(input))
                .map(
                        input -> call.where()
                                .violation(
                                        Rule.OUTDATED_FORM,
                                        "The call does not say which of its nodes are asked.",
                                        "Apply the template Wait until, or add the in mapping 'ask' with the value every or first."));
    }
}
