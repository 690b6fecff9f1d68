package io.quiesce.web.pages;

import io.quiesce.web.live.OpenQuestion;
import io.quiesce.web.live.RunQuestions;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves a run's questions as our pages need them, and accepts answers. */
@RestController
record QuestionApi(RunQuestions questions) {

    @GetMapping("/runs/{runId}/questions")
    List<OpenQuestion> open(@PathVariable String runId, Visitor visitor) {
        return questions.findOpen(runId, visitor);
    }

    /** Confirms that an answer was accepted. */
    record AnswerReceipt(String run, String task, String text) {}

    @PostMapping(path = "/runs/{runId}/questions/{taskId}", consumes = MediaType.APPLICATION_JSON_VALUE)
    AnswerReceipt answer(
            @PathVariable String runId,
            @PathVariable String taskId,
            @RequestParam Optional<String> plan,
            @RequestBody Map<String, @Nullable Object> answer,
            Visitor visitor) {
        questions.answer(runId, taskId, plan, answer, visitor);
        return new AnswerReceipt(runId, taskId, "Your answer was recorded.");
    }
}
