package io.quiesce.web.rest;

import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Receipt;
import io.quiesce.core.api.Routes;
import io.quiesce.web.live.RunQuestions;
import io.quiesce.web.visitor.Visitor;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Lists the questions of a run, and answers one. */
@RestController
record AnswerApi(RunQuestions questions) {

    @Operation(summary = "List the open questions of a run, and those of its current children.")
    @GetMapping(Routes.QUESTIONS)
    List<Question> listQuestions(@PathVariable String runId, Visitor visitor) {
        return questions.findOpen(runId, visitor).stream()
                .map(QuestionBodies::question)
                .toList();
    }

    @Operation(summary = "Answer a question. The answer is 409 if it comes too late, or if the plan has changed.")
    @PostMapping(path = Routes.QUESTION, consumes = MediaType.APPLICATION_JSON_VALUE)
    Receipt answerQuestion(
            @PathVariable String runId,
            @PathVariable String taskId,
            @RequestBody AnswerRequest request,
            Visitor visitor) {
        Map<String, @Nullable Object> answer =
                QuestionBodies.answer(questions.requireOpen(runId, taskId, visitor), request);
        questions.answer(runId, taskId, Optional.ofNullable(request.planHash()), answer, visitor);
        return new Receipt(runId, "Your answer was recorded.");
    }
}
