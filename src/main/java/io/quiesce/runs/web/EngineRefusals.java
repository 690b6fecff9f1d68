package io.quiesce.runs.web;

import io.quiesce.access.ReservedRight;
import io.quiesce.runbooks.refusals.Refusal;
import java.util.Objects;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.rest.exception.RestException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Passes on why the engine has refused an answer or a start. The engine has recorded the attempt already. */
@RestControllerAdvice(assignableTypes = QuestionApi.class, basePackages = RunRefusals.API)
final class EngineRefusals {

    @ExceptionHandler
    ResponseEntity<?> refused(RestException refused) {
        HttpStatus status = Objects.requireNonNullElse(
                HttpStatus.resolve(refused.getStatus().getStatusCode()), HttpStatus.BAD_REQUEST);
        String sentence = Refusal.among(refused).map(Refusal::getMessage).orElse(refused.getMessage());
        return RunRefusals.refusal(status, String.valueOf(sentence));
    }

    @ExceptionHandler
    ResponseEntity<?> withoutRight(AuthorizationException noRight) {
        return RunRefusals.refusal(
                HttpStatus.FORBIDDEN,
                noRight instanceof ReservedRight reserved
                        ? reserved.getMessage()
                        : "You may read this question, not answer it.");
    }
}
