package io.quiesce.story.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.quiesce.core.api.Routes;
import io.quiesce.scenario.Desk;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.web.util.UriComponentsBuilder;

/** Sends requests, and holds each answer against the OpenAPI document that the server serves. */
final class DescribedApi {

    /** The operations that have had no successful answer yet. */
    final Set<String> untried = new TreeSet<>();

    private final Desk desk;
    private final JsonNode document;

    DescribedApi(Desk desk) {
        this.desk = desk;
        this.document = desk.get(Routes.DESCRIPTION).body();
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .fieldNames()
                        .forEachRemaining(method -> untried.add(method + " " + path.getKey())));
        // an answer may have no field that the document does not know
        document.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
    }

    /** @param values those of the variables in the route */
    Desk.Answer send(String method, String route, Object body, Object... values) {
        String path =
                UriComponentsBuilder.fromPath(route).buildAndExpand(values).toUriString();
        Desk.Answer answer = switch (method) {
            case "get" -> desk.get(path);
            case "post" -> desk.post(path, body);
            default -> desk.delete(path);
        };
        JsonNode described = document.path("paths")
                .path(route)
                .path(method)
                .path("responses")
                .path("" + answer.status());
        assertThat(described.has("content"))
                .as("%s %s: %s", method, route, answer)
                .isTrue();

        ObjectNode schema =
                described.path("content").elements().next().path("schema").deepCopy();
        schema.set("components", document.get("components"));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(schema.toString())
                        .validate(answer.body().toString(), InputFormat.JSON))
                .as("%s %s", method, route)
                .isEmpty();
        if (answer.ok()) {
            untried.remove(method + " " + route);
        }
        return answer;
    }
}
