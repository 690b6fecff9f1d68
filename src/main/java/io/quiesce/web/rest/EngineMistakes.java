package io.quiesce.web.rest;

import io.quiesce.core.refusal.RequestRefused;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.PathSegment;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.BadUserRequestException;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.exception.NullValueException;
import org.camunda.bpm.engine.rest.exception.ExceptionHandlerHelper;
import org.camunda.bpm.engine.rest.exception.InvalidRequestException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * Answers the exceptions of the engine's REST API. The engine answers many ordinary mistakes with status 500, such as a
 * stale task id. Those become refusals, and all other answers stay the engine's own.
 */
final class EngineMistakes implements ExceptionMapper<Throwable> {

    private static final String DUPLICATE_KEY = "23505";

    /** The engine has no exception of its own for this. */
    private static final Pattern INVALID_ID =
            Pattern.compile("(User|Group|Tenant) has an invalid id: '(.*)' is not a valid resource.*", Pattern.DOTALL);

    private final Supplier<ProcessEngine> engine;

    @Context
    private @Nullable UriInfo request;

    EngineMistakes(Supplier<ProcessEngine> engine) {
        this.engine = engine;
    }

    @Override
    public Response toResponse(Throwable problem) {
        ExceptionHandlerHelper answers = ExceptionHandlerHelper.getInstance();
        Optional<RequestRefused> refusal = answers.getStatus(problem) == Response.Status.INTERNAL_SERVER_ERROR
                ? explain(NestedExceptionUtils.getMostSpecificCause(problem))
                : Optional.empty();
        return answers.getResponse(refusal.isPresent() ? refusal.get() : problem);
    }

    private Optional<RequestRefused> explain(Throwable cause) {
        UriInfo route = Objects.requireNonNull(request);
        List<EngineObject> named = EngineObject.namedIn(
                route.getPathSegments().stream().map(PathSegment::getPath).toList(),
                route.getPathParameters().values().stream()
                        .flatMap(List::stream)
                        .collect(Collectors.toSet()));
        if (cause instanceof SQLException sql) {
            return DUPLICATE_KEY.equals(sql.getSQLState()) && named.size() == 2
                    ? Optional.of(
                            RequestRefused.notNow("The %s is already in the %s.".formatted(named.get(1), named.get(0))))
                    : Optional.empty();
        }
        if (cause instanceof ProcessEngineException
                || cause instanceof NullPointerException
                || cause instanceof InvalidRequestException) {
            return named.stream()
                    .filter(object -> !object.existsIn(engine.get()))
                    .findFirst()
                    .map(object -> RequestRefused.unknown(object.kind().label(), object.id()))
                    .or(() -> missingValue(cause))
                    .or(() -> invalidId(cause));
        }
        return Optional.empty();
    }

    private static Optional<RequestRefused> missingValue(Throwable cause) {
        if (cause instanceof NullValueException || cause instanceof BadUserRequestException) {
            return Optional.of(RequestRefused.wrong(String.valueOf(cause.getMessage())));
        }
        boolean isInRequest = cause instanceof NullPointerException
                && Stream.of(cause.getStackTrace())
                        .limit(1)
                        .anyMatch(frame -> frame.getClassName().startsWith("org.camunda.bpm.engine.rest."));
        return isInRequest
                ? Optional.of(
                        RequestRefused.wrong("The body lacks a field that Camunda's REST API requires for this route."))
                : Optional.empty();
    }

    private static Optional<RequestRefused> invalidId(Throwable cause) {
        Matcher invalid = INVALID_ID.matcher(String.valueOf(cause.getMessage()));
        if (!invalid.matches()) {
            return Optional.empty();
        }
        String expected = switch (invalid.group(1)) {
            case "User" -> "a letter or digit, followed by letters, digits and . _ @ + -";
            case "Group" -> "a letter or digit, followed by letters, digits and . _ -";
            default -> "letters and digits";
        };
        return Optional.of(RequestRefused.unexpected("id", invalid.group(2), expected));
    }
}
