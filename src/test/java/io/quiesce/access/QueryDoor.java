package io.quiesce.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A request that can bring an expression into the engine, found in the engine's description of its REST API.
 *
 * @param body a template with {@code %s} for the query; empty if the query is in the URL
 * @param expressions the fields, or parameters, that take an expression
 */
record QueryDoor(String method, String path, String body, List<String> expressions) {

    static final JsonNode API = description();

    private static final String FILTER = """
            {"resourceType": "Task", "name": "mine", "query": %s}""";

    static Stream<QueryDoor> all() {
        return API.get("paths").properties().stream()
                .flatMap(path -> path.getValue().properties().stream()
                        .flatMap(verb -> ofOperation(verb.getKey(), path.getKey(), verb.getValue())));
    }

    private static Stream<QueryDoor> ofOperation(String verb, String path, JsonNode operation) {
        String method = verb.toUpperCase(Locale.ROOT);
        Stream<JsonNode> declared =
                StreamSupport.stream(operation.path("parameters").spliterator(), false);
        List<String> parameters =
                expressions(declared.map(parameter -> parameter.get("name").asText()));
        Stream<QueryDoor> inUrl =
                parameters.isEmpty() ? Stream.of() : Stream.of(new QueryDoor(method, path, "", parameters));
        JsonNode schema = resolved(operation.at("/requestBody/content/application~1json/schema"));
        List<String> fields = expressionFields(API.at("/components/schemas/TaskQueryDto"));
        return Stream.concat(inUrl, bodies(schema).map(body -> new QueryDoor(method, path, body, fields)));
    }

    private static Stream<String> bodies(JsonNode schema) {
        if (isOpen(schema) || !expressionFields(schema).isEmpty()) {
            return Stream.of("%s", "{\"orQueries\": [%s]}");
        }
        if (isOpen(schema.at("/properties/query"))) {
            return Stream.of(FILTER.formatted("%s"), FILTER.formatted("{\"orQueries\": [%s]}"));
        }
        return Stream.of();
    }

    /** Whether the schema is an object with unspecified fields. */
    private static boolean isOpen(JsonNode schema) {
        return schema.path("type").asText().equals("object")
                && !schema.has("properties")
                && !schema.has("additionalProperties");
    }

    private static List<String> expressionFields(JsonNode schema) {
        return expressions(schema.path("properties").properties().stream().map(Map.Entry::getKey));
    }

    private static List<String> expressions(Stream<String> names) {
        return names.filter(name -> name.endsWith("Expression")).toList();
    }

    private static JsonNode resolved(JsonNode schema) {
        return schema.has("$ref") ? API.at(schema.get("$ref").asText().substring(1)) : schema;
    }

    private static JsonNode description() {
        try (InputStream file = QueryDoor.class.getResourceAsStream("/openapi.json")) {
            return new ObjectMapper().readTree(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
