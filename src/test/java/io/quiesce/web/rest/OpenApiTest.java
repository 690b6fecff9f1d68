package io.quiesce.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.Routes;
import io.quiesce.core.basics.Json;
import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.util.ReflectionUtils;

/** Holds {@code openapi.json} to the controllers. */
class OpenApiTest {

    private static final Path FILE = Path.of("src/main/resources/io/quiesce/core/api/openapi.json");

    @Test
    void theFileIsWhatTheControllersSay() throws IOException {
        Generated.assertCurrent(FILE, OpenApi.describe());
    }

    @Test
    void describesEachRouteOfTheApiAndNoOther() throws IOException {
        List<Object> routes = Stream.of(Routes.class.getFields())
                .map(field -> ReflectionUtils.getField(field, null))
                .filter(path -> !List.of(Routes.ROOT, Routes.DESCRIPTION).contains(path))
                .toList();

        List<Object> described = new ArrayList<>();
        file().path("paths").fieldNames().forEachRemaining(described::add);

        assertThat(described).contains("/api/v1/runs").containsExactlyInAnyOrderElementsOf(routes);
    }

    @Test
    void eachOperationHasATypedAnswerAndTypedRefusals() throws IOException {
        JsonNode file = file();

        assertThat(file.path("paths").valueStream().flatMap(JsonNode::valueStream))
                .hasSizeGreaterThan(10)
                .allSatisfy(operation -> {
                    assertThat(operation.path("summary").asText()).isNotEmpty();
                    assertThat(operation.path("responses").has("401")).isTrue();
                    assertThat(operation.path("responses")).allMatch(answer -> answer.findValue("$ref") != null);
                });
        assertThat(file.findValuesAsText("$ref"))
                .allMatch(reference -> !file.at(reference.substring(1)).isMissingNode());
        assertThat(file.at("/components/securitySchemes").findValuesAsText("scheme"))
                .containsExactlyInAnyOrder("basic", "bearer");
    }

    private static JsonNode file() throws IOException {
        return Json.readTree("the description", Files.readString(FILE));
    }
}
