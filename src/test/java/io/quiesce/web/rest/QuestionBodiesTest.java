package io.quiesce.web.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.questions.QuestionPlan;
import io.quiesce.web.live.OpenQuestion;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;

class QuestionBodiesTest {

    private static final QuestionPlan PLAN = new QuestionPlan(Json.object().put("hash", "h1"), "", true, "now");

    private static Map<String, Object> approve(QuestionPlan plan, String hash) {
        OpenQuestion question = new OpenQuestion(
                "r1",
                "",
                "t1",
                "",
                "",
                Instant.EPOCH,
                List.of(),
                "",
                null,
                true,
                true,
                "",
                "Go on?",
                List.of(),
                List.of(),
                "",
                List.of(),
                null,
                plan,
                "",
                "");
        return QuestionBodies.answer(question, new AnswerRequest("approve", null, hash, null));
    }

    private static void assertRefused(QuestionPlan plan, String hash, HttpStatus status) {
        assertThatThrownBy(() -> approve(plan, hash))
                .isInstanceOfSatisfying(
                        RequestRefused.class,
                        refused -> assertThat(refused.status()).isEqualTo(status.value()));
    }

    @Test
    void anApprovalNeedsTheHashOfItsPlan() {
        assertThat(approve(PLAN, "h1")).isEqualTo(Map.of("decision", "approve"));
        assertRefused(PLAN, null, HttpStatus.BAD_REQUEST);
    }

    @Test
    void aLateApprovalOfAPlanDoesNotAnswerTheNextQuestion() {
        assertThat(approve(null, null)).isEqualTo(Map.of("decision", "approve"));
        assertRefused(null, "h1", HttpStatus.CONFLICT);
    }
}
