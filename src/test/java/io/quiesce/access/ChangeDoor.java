package io.quiesce.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A request that changes something about a run or a task, found in the engine's own description of its REST interface. Its body gives
 * the task to the auditor, and writes {@code forged} into each variable.
 */
record ChangeDoor(String method, String path, String body) {

    private static final JsonNode API = QueryDoor.API;

    /** Queries are sent by POST, too, and change nothing. */
    private static final List<String> QUERIES = List.of("/count", "/task", "/process-instance", "/execution");

    private static final List<String> ABOUT_RUNS = List.of(
            "/task",
            "/process-instance",
            "/execution",
            "/message",
            "/signal",
            "/condition",
            "/modification",
            "/external-task");

    static Stream<ChangeDoor> all() {
        return API.get("paths").properties().stream()
                .filter(path -> ABOUT_RUNS.stream().anyMatch(path.getKey()::startsWith))
                .filter(path -> QUERIES.stream().noneMatch(path.getKey()::endsWith))
                .flatMap(path -> path.getValue().properties().stream()
                        .filter(operation -> List.of("post", "put", "delete").contains(operation.getKey()))
                        .map(operation -> new ChangeDoor(
                                operation.getKey().toUpperCase(Locale.ROOT),
                                path.getKey(),
                                body(operation.getValue()))));
    }

    private static String body(JsonNode operation) {
        ObjectNode body = Json.object();
        fields(operation.at("/requestBody/content/application~1json/schema")).forEach(field -> {
            switch (field) {
                case "userId", "assignee", "owner" -> body.put(field, "auditor");
                case "type" -> body.put(field, "candidate");
                case "errorCode", "escalationCode", "messageName", "name", "message", "value" ->
                    body.put(field, "forged");
                case "variables", "processVariables", "modifications", "localVariables" ->
                    body.putObject(field).putObject("plan").put("value", "forged");
                default -> {}
            }
        });
        return body.toString();
    }

    private static Stream<String> fields(JsonNode schema) {
        if (schema.has("$ref")) {
            return fields(API.at(schema.get("$ref").asText().substring(1)));
        }
        Stream<String> own = schema.path("properties").properties().stream().map(field -> field.getKey());
        Stream<String> inherited =
                StreamSupport.stream(schema.path("allOf").spliterator(), false).flatMap(ChangeDoor::fields);
        return Stream.concat(own, inherited);
    }
}
