package io.quiesce.web.rest;

import io.quiesce.core.api.Routes;
import io.swagger.v3.oas.annotations.Hidden;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the OpenAPI description. {@code OpenApiTest} generates the file, so it costs no time at startup. */
@RestController
final class DescriptionApi {

    @Hidden
    @GetMapping(path = Routes.DESCRIPTION, produces = MediaType.APPLICATION_JSON_VALUE)
    Resource description() {
        return new ClassPathResource("io/quiesce/core/api/openapi.json");
    }
}
