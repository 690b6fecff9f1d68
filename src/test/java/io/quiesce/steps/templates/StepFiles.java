package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.support.Generated;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The generated files for editors: the element templates and the reference pages. They are checked in, because the
 * Modeler reads templates from the editor's working folder.
 *
 * <p>What a published template writes into a diagram never changes without a new version, or editors who applied it
 * would not be told. The outgoing version is kept for their diagrams.
 */
final class StepFiles {

    private final Path root;
    private final PublishedTemplates published;
    private final Map<String, JsonNode> offered = new LinkedHashMap<>();

    /** @param root the root of the repository */
    StepFiles(Path root, List<JsonNode> templates) {
        this.root = root;
        this.published = new PublishedTemplates(root);
        templates.forEach(template -> offered.put(id(template), template));
    }

    /** Returns the expected text of each file. */
    private Map<Path, String> generated() {
        Map<Path, String> files = new TreeMap<>();
        files.put(root.resolve(StepsPage.FILE), StepsPage.text());
        for (Category category : Category.values()) {
            List<JsonNode> templates = offered.values().stream()
                    .filter(template -> template.at("/category/id").asText().equals(category.id()))
                    .toList();
            files.put(published.folder().resolve(category.file()), TemplateDraft.json(templates));
        }
        if (!earlierVersions().isEmpty()) {
            files.put(published.folder().resolve(PublishedTemplates.EARLIER), TemplateDraft.json(earlierVersions()));
        }
        return files;
    }

    private List<JsonNode> earlierVersions() {
        Stream<JsonNode> outgoing = published.newest().stream()
                .filter(before -> version(before) < version(offered.getOrDefault(id(before), before)));
        return Stream.concat(published.earlier().stream(), outgoing)
                .sorted(Comparator.comparing(StepFiles::id).thenComparing(StepFiles::version))
                .toList();
    }

    /** Returns one sentence for each fault of the files, with its remedy. */
    List<String> faults() {
        List<String> faults = new ArrayList<>(brokenPromises());
        Map<Path, String> generated = generated();
        generated.forEach((file, text) -> {
            if (!text.equals(read(file))) {
                faults.add(Generated.outOfDate(root.relativize(file)));
            }
        });
        Set<Path> strangers = templateFiles();
        strangers.removeAll(generated.keySet());
        strangers.forEach(file -> faults.add("%s is not generated; delete it".formatted(root.relativize(file))));
        return faults;
    }

    /** Finds published templates that are gone, have changed under their number, or have skipped a number. */
    private List<String> brokenPromises() {
        List<String> faults = new ArrayList<>();
        for (JsonNode before : published.newest()) {
            JsonNode now = offered.get(id(before));
            if (now == null) {
                faults.add("%s is published, so users' diagrams may need it".formatted(id(before)));
                continue;
            }
            boolean changed = !TemplateDraft.effect(now).equals(TemplateDraft.effect(before));
            int expected = version(before) + (changed ? 1 : 0);
            if (version(now) != expected) {
                faults.add("%s has %s since version %d, so its version must be %d, not %d"
                        .formatted(
                                id(now), changed ? "changed" : "not changed", version(before), expected, version(now)));
            }
        }
        return faults;
    }

    /**
     * Brings the files up to date.
     *
     * @throws IllegalStateException if a published template is gone or has the wrong version; nothing is written then
     */
    void write() throws IOException {
        if (!brokenPromises().isEmpty()) {
            throw new IllegalStateException(String.join("\n", brokenPromises()));
        }
        for (Map.Entry<Path, String> file : generated().entrySet()) {
            Files.createDirectories(file.getKey().getParent());
            Files.writeString(file.getKey(), file.getValue());
        }
    }

    private Set<Path> templateFiles() {
        try (Stream<Path> files = Files.list(published.folder())) {
            return new TreeSet<>(files.toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String id(JsonNode template) {
        return template.path("id").asText();
    }

    private static int version(JsonNode template) {
        return template.path("version").asInt();
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
