package io.quiesce.runs.api;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.quiesce.api.AbortRequest;
import io.quiesce.api.AnswerRequest;
import io.quiesce.api.Refusal;
import io.quiesce.api.Release;
import io.quiesce.api.Routes;
import io.quiesce.api.StartRequest;
import io.quiesce.api.TokenRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.converter.json.MappingJackson2HttpMessageConverter;
import org.springframework.stereotype.Component;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.resource.NoResourceFoundException;
import org.springframework.web.servlet.view.json.MappingJackson2JsonView;

/**
 * Refuses a request that fits no route of the API, in the API's shape. An unknown field is refused too: a mistyped
 * {@code planOnly} must not start a real run.
 */
@Component
final class ApiRequests implements WebMvcConfigurer, HandlerExceptionResolver, Ordered {

    private static final List<Class<?>> BODIES = List.of(
            StartRequest.class,
            AnswerRequest.class,
            AbortRequest.class,
            TokenRequest.class,
            Release.ReleaseRequest.class);

    @Override
    public void extendMessageConverters(List<HttpMessageConverter<?>> converters) {
        for (HttpMessageConverter<?> converter : converters) {
            if (converter instanceof MappingJackson2HttpMessageConverter json) {
                ObjectMapper strict =
                        json.getObjectMapper().copy().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
                BODIES.forEach(body -> json.registerObjectMappersForType(
                        body, mappers -> mappers.put(MediaType.APPLICATION_JSON, strict)));
            }
        }
    }

    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception problem) {
        if (!request.getServletPath().startsWith(Routes.ROOT)) {
            return null;
        }
        if (problem instanceof HttpMessageNotReadableException) {
            return refusal(HttpStatus.BAD_REQUEST, unreadable(problem.getCause()));
        }
        if (problem instanceof HttpMediaTypeNotSupportedException) {
            return refusal(
                    HttpStatus.UNSUPPORTED_MEDIA_TYPE,
                    "The Content-Type is '%s', expected application/json."
                            .formatted(Objects.toString(request.getContentType(), "")));
        }
        if (problem instanceof NoResourceFoundException || problem instanceof HttpRequestMethodNotSupportedException) {
            return refusal(
                    problem instanceof NoResourceFoundException ? HttpStatus.NOT_FOUND : HttpStatus.METHOD_NOT_ALLOWED,
                    "There is no route %s %s. See %s."
                            .formatted(request.getMethod(), request.getServletPath(), Routes.DESCRIPTION));
        }
        return null;
    }

    private static String unreadable(@Nullable Throwable cause) {
        if (cause instanceof UnrecognizedPropertyException unknown) {
            return "The body has the field '%s', expected one of %s."
                    .formatted(
                            unknown.getPropertyName(),
                            unknown.getKnownPropertyIds().stream()
                                    .map(String::valueOf)
                                    .sorted()
                                    .collect(Collectors.joining(", ")));
        }
        if (cause instanceof MismatchedInputException wrong && !wrong.getPath().isEmpty()) {
            return "The field '%s' has a value of the wrong type. See %s."
                    .formatted(wrong.getPath().get(0).getFieldName(), Routes.DESCRIPTION);
        }
        return "The body is not a JSON object.";
    }

    private static ModelAndView refusal(HttpStatus status, String sentence) {
        MappingJackson2JsonView json = new MappingJackson2JsonView();
        json.setExtractValueFromSingleKeyModel(true);
        ModelAndView view = new ModelAndView(
                json, "refusal", new Refusal(status.getReasonPhrase().replace(" ", ""), sentence));
        view.setStatus(status);
        return view;
    }

    /** Comes before the handlers of the pages. */
    @Override
    public int getOrder() {
        return -1;
    }
}
