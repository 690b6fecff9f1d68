package io.quiesce.web.rest;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.core.api.Routes;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.json.MappingJackson2HttpMessageConverter;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Refuses unknown fields in every request body of the API: a mistyped {@code planOnly} must not start a real run.
 * Applies only to body types in the package of {@link Routes}, so not to those of the pages' own routes.
 */
@Component
final class StrictBodies implements WebMvcConfigurer {

    private final ObjectMapper strict;

    StrictBodies(ObjectMapper json) {
        this.strict = json.copy().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    @Override
    public void extendMessageConverters(List<HttpMessageConverter<?>> converters) {
        converters.add(0, new MappingJackson2HttpMessageConverter(strict) {
            @Override
            public boolean canRead(Type type, @Nullable Class<?> context, @Nullable MediaType media) {
                return type instanceof Class<?> body
                        && body.getPackage() == Routes.class.getPackage()
                        && super.canRead(type, context, media);
            }

            @Override
            public boolean canWrite(Class<?> type, @Nullable MediaType media) {
                return false;
            }
        });
    }
}
