package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.basics.Json;
import io.quiesce.execution.catalogue.StepCatalogue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The generated files for editors: {@code docs/steps.md} and the element templates for steps, questions and shared
 * phases. They are checked in, because the Modeler reads templates from the editor's working folder.
 *
 * <p>A published template never changes without a new version, or editors who applied it would not be told. The
 * committed file records the content of its version. It is overwritten only after the version has been raised.
 *
 * @param root the root of the repository
 */
record StepFiles(Path root, StepCatalogue catalogue) {

    static final String COMMAND = "mvn test -Dtest=StepFilesTest -Dstep.files=write";

    private Path templates() {
        return root.resolve(".camunda/element-templates");
    }

    /** Returns the expected text of each file. */
    Map<Path, String> generated() {
        Map<Path, String> files = new TreeMap<>();
        files.put(root.resolve("docs/steps.md"), new StepsPage(catalogue).text());
        offered().forEach((name, template) -> files.put(file(name), TemplateDraft.json(template)));
        return files;
    }

    /** Every template, by the name of its file. */
    private Map<String, JsonNode> offered() {
        Map<String, JsonNode> offered = new TreeMap<>();
        catalogue.all().forEach(step -> offered.put(step.bean(), new ElementTemplate(step).tree()));
        QuestionTemplate.ALL.forEach(question -> offered.put(question.file(), question.tree()));
        PhaseTemplate.ALL.forEach(phase -> offered.put(phase.process(), phase.tree(catalogue)));
        return offered;
    }

    private Path file(String name) {
        return templates().resolve(name + ".json");
    }

    /** Returns one sentence for each fault of the files, with its remedy. */
    List<String> faults() {
        List<String> faults = new ArrayList<>(misnumbered());
        generated().forEach((file, text) -> {
            if (!text.equals(read(file).orElse(""))) {
                faults.add("%s is not what the descriptions of the steps say; run %s"
                        .formatted(root.relativize(file), COMMAND));
            }
        });
        strangers()
                .forEach(file ->
                        faults.add("%s is the template of no step; delete it".formatted(root.relativize(file))));
        return faults;
    }

    /** Templates that have changed without a higher number, or whose number is not the next one. */
    List<String> misnumbered() {
        List<String> faults = new ArrayList<>();
        offered().forEach((name, now) -> read(file(name))
                .map(text -> Json.readTree(name, text))
                .ifPresent(before -> {
                    int version = now.path("version").asInt();
                    int number = before.path("version").asInt();
                    boolean changed = !TemplateDraft.content(now).equals(TemplateDraft.content(before));
                    int expected = changed ? number + 1 : number;
                    if (version != expected) {
                        faults.add(
                                "the template of %s is published as version %d and has %s: its description says version = %d,"
                                                .formatted(name, number, changed ? "changed" : "not changed", version)
                                        + " expected %d".formatted(expected));
                    }
                }));
        return faults;
    }

    private Set<Path> strangers() {
        Set<Path> strangers = new TreeSet<>();
        if (Files.isDirectory(templates())) {
            try (Stream<Path> files = Files.list(templates())) {
                files.forEach(strangers::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        strangers.removeAll(generated().keySet());
        return strangers;
    }

    /**
     * Brings the files up to date.
     *
     * @throws IllegalStateException if a template has the wrong version; nothing is written then
     */
    void write() {
        if (!misnumbered().isEmpty()) {
            throw new IllegalStateException(String.join("\n", misnumbered()));
        }
        generated().forEach((file, text) -> {
            if (!text.equals(read(file).orElse(""))) {
                write(file, text);
            }
        });
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> read(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.UTF_8)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
