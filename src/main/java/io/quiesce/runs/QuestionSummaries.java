package io.quiesce.runs;

import io.quiesce.runbooks.PlainQuestion;
import io.quiesce.runbooks.TaskQuestions;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Summarizes open questions. If a form cannot be read, the task's name is used, so that people still hear of the
 * question. Call it outside a transaction, because an unreadable form would cause a rollback. Thread-safe.
 */
@Component
final class QuestionSummaries {

    private static final Logger log = LoggerFactory.getLogger(QuestionSummaries.class);

    private final TaskQuestions questions;

    QuestionSummaries(TaskQuestions questions) {
        this.questions = questions;
    }

    PlainQuestion of(String task, String name, String cluster) {
        try {
            return questions
                    .of(task, "", List.of())
                    .map(question -> PlainQuestion.of(cluster, name, question))
                    .orElseGet(() -> new PlainQuestion(name, ""));
        } catch (RuntimeException unreadable) {
            log.warn("what the question {} asks cannot be read: {}", task, unreadable.toString());
            return new PlainQuestion(name, "");
        }
    }
}
