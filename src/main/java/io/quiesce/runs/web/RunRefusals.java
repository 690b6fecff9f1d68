package io.quiesce.runs.web;

import io.quiesce.api.Refusal;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.Visitor;
import io.quiesce.transcript.RefusedAttempts;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.HandlerMapping;

/** Tells programs why a request about runs is refused: JSON, in the shape of the engine's REST. */
@RestControllerAdvice(
        basePackages = RunRefusals.API,
        assignableTypes = {
            RunApi.class,
            ReadinessApi.class,
            RunControlApi.class,
            SeriesApi.class,
            RunDownloads.class,
            SealPages.class,
            QuestionApi.class,
            NoticeApi.class,
            PowerFailureApi.class
        })
final class RunRefusals {

    static final String API = "io.quiesce.runs.api";

    private final RefusedAttempts attempts;
    private final RunList runs;

    RunRefusals(RefusedAttempts attempts, RunList runs) {
        this.attempts = attempts;
        this.runs = runs;
    }

    /** Records a refused POST or DELETE as an attempt. Refused reads are not recorded. */
    @ExceptionHandler
    ResponseEntity<Refusal> refused(RunRefused refused, HttpServletRequest request, Visitor visitor) {
        if (Set.of("POST", "DELETE").contains(request.getMethod())) {
            attempts.keep(runInPath(request), visitor.person(), refused.sentence());
        }
        return refusal(refused.status(), refused.sentence());
    }

    private Optional<String> runInPath(HttpServletRequest request) {
        Object variables = request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE);
        return variables instanceof Map<?, ?> map && map.get("runId") instanceof String id
                ? runs.rootOf(id)
                : Optional.empty();
    }

    @ExceptionHandler
    ResponseEntity<Refusal> unreadable(HttpMessageNotReadableException unreadable) {
        return refusal(HttpStatus.BAD_REQUEST, "The body is not the JSON that was expected: {\"reason\": \"…\"}.");
    }

    @ExceptionHandler
    ResponseEntity<Refusal> ofAnotherType(MethodArgumentTypeMismatchException mismatch) {
        String expected = mismatch.getRequiredType() == boolean.class ? "true or false" : "a number";
        return refusal(
                HttpStatus.BAD_REQUEST,
                "'%s' is '%s', expected %s.".formatted(mismatch.getName(), mismatch.getValue(), expected));
    }

    static ResponseEntity<Refusal> refusal(HttpStatus status, String sentence) {
        return ResponseEntity.status(status)
                .contentType(MediaType.APPLICATION_JSON)
                .body(new Refusal(status.getReasonPhrase().replace(" ", ""), sentence));
    }
}
