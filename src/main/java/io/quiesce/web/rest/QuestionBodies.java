package io.quiesce.web.rest;

import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Field;
import io.quiesce.core.api.Question;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.forms.FormField;
import io.quiesce.runbooks.forms.FormOption;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.forms.FormPartKind;
import io.quiesce.runbooks.questions.QuestionPlan;
import io.quiesce.web.control.GivenValues;
import io.quiesce.web.live.OpenQuestion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts questions to the API's types, and answers to form variables. Pure. */
final class QuestionBodies {

    private QuestionBodies() {}

    static Question question(OpenQuestion open) {
        QuestionPlan plan = open.plan();
        FormField skipField = open.skipField();
        List<FormPart> parts = plan != null && plan.repeatedByForm() ? List.of() : open.parts();
        return new Question(
                open.run(),
                open.node(),
                open.task(),
                open.question(),
                open.title(),
                open.since(),
                open.groups(),
                open.who(),
                open.mayAnswer(),
                open.whyNot(),
                parts.stream()
                        .map(part ->
                                new Question.Part(kind(part), part.label(), part.lines(), part.columns(), part.rows()))
                        .toList(),
                open.choices().stream()
                        .map(choice -> new Question.Choice(
                                choice.value(),
                                choice.label(),
                                choice.cost(),
                                choice.force(),
                                choice.needsComment(),
                                choice.whyNot()))
                        .toList(),
                fields(open.fields()),
                skipField == null ? null : fields(List.of(skipField)).get(0),
                plan == null ? null : plan.view().path("hash").asText(),
                plan == null ? null : plan.starts());
    }

    /** The API knows only three kinds. */
    private static String kind(FormPart part) {
        return switch (part.kind()) {
            case table, output -> part.kind().name();
            case text, advice, situation -> FormPartKind.text.name();
        };
    }

    static List<Field> fields(List<FormField> fields) {
        return fields.stream()
                .map(field -> new Field(
                        field.key(),
                        field.type(),
                        field.label(),
                        field.description(),
                        field.required(),
                        field.options().stream().map(FormOption::value).toList(),
                        Objects.toString(field.initial(), "")))
                .toList();
    }

    /**
     * Returns the variables of an answer.
     *
     * @throws RequestRefused if the hash of the plan is missing or out of place, or a field is wrong
     */
    static Map<String, @Nullable Object> answer(OpenQuestion question, AnswerRequest request) {
        if (question.plan() != null && request.planHash() == null) {
            throw RequestRefused.wrong("'planHash' is missing, expected the hash of the plan that you have read.");
        }
        if (question.plan() == null && request.planHash() != null) {
            throw RequestRefused.notNow(
                    "Your answer is for a plan, but the question '%s' is not an approval. The answer was not recorded."
                            .formatted(question.title()));
        }
        Map<String, @Nullable Object> answer =
                GivenValues.completed(question.fields(), Objects.requireNonNullElse(request.fields(), Map.of()));
        if (request.decision() != null) {
            answer.put("decision", request.decision());
        }
        if (request.comment() != null) {
            answer.put("comment", request.comment());
        }
        return answer;
    }
}
