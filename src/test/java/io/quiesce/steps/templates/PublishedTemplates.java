package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The template files as they are on disk, where the Modeler reads them.
 *
 * @param root the root of the repository
 */
public record PublishedTemplates(Path root) {

    public static final PublishedTemplates COMMITTED = new PublishedTemplates(Path.of(""));

    /** Lets the Modeler show the fields of a diagram that was drawn with an earlier version, and offer the update. */
    static final String EARLIER = "earlier-versions.json";

    Path folder() {
        return root.resolve(".camunda/element-templates");
    }

    /** Returns the newest version of each template, in the order in which the Modeler loads them. */
    List<JsonNode> newest() {
        return Stream.of(Category.values())
                .flatMap(category -> read(category.file()).stream())
                .toList();
    }

    List<JsonNode> earlier() {
        return read(EARLIER);
    }

    /** Returns the newest template that has this name, or whose id ends in it. */
    public JsonNode find(String nameOrKey) {
        return newest().stream()
                .filter(template -> template.path("name").asText().equals(nameOrKey)
                        || template.path("id").asText().endsWith("." + nameOrKey))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no template is called " + nameOrKey));
    }

    private List<JsonNode> read(String name) {
        Path file = folder().resolve(name);
        List<JsonNode> templates = new ArrayList<>();
        try {
            if (Files.exists(file)) {
                Json.readTree(name, Files.readString(file)).forEach(templates::add);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return templates;
    }
}
