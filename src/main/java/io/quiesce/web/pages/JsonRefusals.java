package io.quiesce.web.pages;

import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.quiesce.core.api.Routes;
import io.quiesce.core.refusal.RefusalBody;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.visitor.Visitor;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.IdentityService;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.stereotype.Component;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.resource.NoResourceFoundException;

/** Tells programs why a request is refused: on each route of a {@link RestController}, and anywhere below the API. */
@Component
record JsonRefusals(RefusedAttempts attempts, RunList runs, IdentityService identity)
        implements HandlerExceptionResolver, Ordered {

    private record Answer(HttpStatus status, String sentence) {}

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception problem) {
        // a path without a controller is refused too, if the visitor may not view what is below it
        boolean isForPrograms = request.getServletPath().startsWith(Routes.ROOT)
                || (handler instanceof HandlerMethod method
                        ? method.getBeanType().isAnnotationPresent(RestController.class)
                        : problem instanceof RequestRefused);
        Answer answer = isForPrograms && !response.isCommitted() ? answerTo(request, handler, problem) : null;
        if (answer == null) {
            return null;
        }
        if (problem instanceof RequestRefused refused) {
            keepAttempt(request, refused);
        }
        try {
            RefusalBody.write(response, answer.status(), answer.sentence());
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
        return new ModelAndView();
    }

    /** Returns null for a problem that is no fault of the request. */
    private static @Nullable Answer answerTo(HttpServletRequest request, @Nullable Object handler, Exception problem) {
        if (problem instanceof RequestRefused refused) {
            return new Answer(HttpStatus.valueOf(refused.status()), refused.sentence());
        }
        if (problem instanceof AuthorizationException) {
            return new Answer(HttpStatus.FORBIDDEN, "None of your groups may do this.");
        }
        if (problem instanceof HttpMessageNotReadableException) {
            return new Answer(HttpStatus.BAD_REQUEST, unreadable(problem.getCause(), handler));
        }
        if (problem instanceof MethodArgumentTypeMismatchException mismatch) {
            return answerTo(request, handler, refusalOf(mismatch));
        }
        if (problem instanceof HttpMediaTypeNotSupportedException) {
            return new Answer(
                    HttpStatus.UNSUPPORTED_MEDIA_TYPE,
                    "The Content-Type is '%s', expected application/json."
                            .formatted(Objects.toString(request.getContentType(), "")));
        }
        if (problem instanceof NoResourceFoundException || problem instanceof HttpRequestMethodNotSupportedException) {
            return new Answer(
                    problem instanceof NoResourceFoundException ? HttpStatus.NOT_FOUND : HttpStatus.METHOD_NOT_ALLOWED,
                    "There is no route %s %s. See %s."
                            .formatted(request.getMethod(), request.getServletPath(), Routes.DESCRIPTION));
        }
        return null;
    }

    static RequestRefused refusalOf(MethodArgumentTypeMismatchException mismatch) {
        String expected = mismatch.getRequiredType() == boolean.class ? "true or false" : "a number";
        return RequestRefused.unexpected(mismatch.getName(), String.valueOf(mismatch.getValue()), expected);
    }

    private static String unreadable(@Nullable Throwable cause, @Nullable Object handler) {
        if (cause instanceof UnrecognizedPropertyException unknown) {
            String known = unknown.getKnownPropertyIds().stream()
                    .map(String::valueOf)
                    .sorted()
                    .collect(Collectors.joining(", "));
            return "The body has the field '%s', expected one of %s."
                    .formatted(RequestRefused.quoted(unknown.getPropertyName()), known);
        }
        if (cause instanceof MismatchedInputException wrong && !wrong.getPath().isEmpty()) {
            return "The field '%s' has a value of the wrong type. See %s."
                    .formatted(wrong.getPath().get(0).getFieldName(), Routes.DESCRIPTION);
        }
        String fields = Stream.of(
                        handler instanceof HandlerMethod method ? method.getMethodParameters() : new MethodParameter[0])
                .filter(parameter -> parameter.hasParameterAnnotation(RequestBody.class)
                        && parameter.getParameterType().isRecord())
                .flatMap(body -> Stream.of(body.getParameterType().getRecordComponents()))
                .map(RecordComponent::getName)
                .collect(Collectors.joining(", "));
        return fields.isEmpty()
                ? "The body is not a JSON object."
                : "The body is not a JSON object, expected one with the fields: %s.".formatted(fields);
    }

    /** Refused reads are not recorded. */
    private void keepAttempt(HttpServletRequest request, RequestRefused refused) {
        if (Set.of("POST", "DELETE").contains(request.getMethod())
                && !refused.attempt().isRecorded()) {
            Object variables = request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE);
            Optional<String> run = variables instanceof Map<?, ?> map && map.get("runId") instanceof String id
                    ? runs.rootOf(id)
                    : Optional.empty();
            attempts.save(run, Visitor.of(identity).person(), refused.sentence());
        }
    }

    /** Comes before {@link PageRefusals}. */
    @Override
    public int getOrder() {
        return -1;
    }
}
