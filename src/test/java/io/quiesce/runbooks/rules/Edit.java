package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * One change of a shipped diagram at one place.
 *
 * @param kind the kind of change
 * @param at the diagram and the label of the changed element
 * @param resources supplies the changed runbook
 */
public record Edit(String kind, String at, Supplier<Map<String, String>> resources) {

    /** The most edits of one kind, unless {@code edits.all} is set. */
    private static final int EACH = 6;

    /** Picks a few edits of each kind, at different elements. */
    static Stream<Edit> chosen(Stream<Edit> all) {
        if (Boolean.getBoolean("edits.all")) {
            return all;
        }
        Set<String> elements = new HashSet<>();
        Map<String, Integer> kinds = new TreeMap<>();
        return all.filter(edit -> elements.add(
                        edit.kind + (edit.at.endsWith("Event") ? edit.at : edit.at.replaceFirst("[\\w-]+, ", ""))))
                .filter(edit -> kinds.merge(edit.kind, 1, Integer::sum) <= EACH);
    }

    /** Returns the breaches of the product's rules in the changed runbook. */
    List<Violation> broken() {
        return Shipped.broken(resources.get());
    }

    @Override
    public String toString() {
        return kind + ": " + at;
    }

    /** Returns an edit that replaces the text of a file. */
    public static Edit of(String kind, String file, Map<String, String> runbook, String text) {
        Map<String, String> resources = new TreeMap<>(runbook);
        resources.put(file, text);
        return new Edit(kind, file, () -> resources);
    }

    /** Each shipped diagram once, in the first runbook that uses it. */
    public static List<Place> diagrams() {
        Map<String, Place> diagrams = new TreeMap<>();
        Shipped.RUNBOOKS.forEach(runbook -> runbook.resources().forEach((file, text) -> {
            if (file.endsWith(".bpmn")) {
                diagrams.putIfAbsent(file, new Place(runbook.resources(), file));
            }
        }));
        return List.copyOf(diagrams.values());
    }

    /** A diagram together with all files of its deployment. */
    public record Place(Map<String, String> runbook, String file) {

        private String text() {
            return String.valueOf(runbook.get(file));
        }

        String name() {
            return file.replaceFirst(".*/", "").replace(".bpmn", "");
        }

        /**
         * Returns the same change for each element where it applies.
         *
         * @param where selects the elements in the unchanged diagram
         */
        public Stream<Edit> each(
                String kind,
                Function<Sketch, List<Element>> elements,
                BiPredicate<Sketch, Element> where,
                BiConsumer<Sketch, Element> change) {
            Sketch before = Sketch.of(text());
            return elements.apply(before).stream()
                    .filter(element -> where.test(before, element))
                    .map(element -> new Edit(kind, "%s, %s".formatted(name(), before.label(element)), () -> {
                        Sketch sketch = Sketch.of(text());
                        change.accept(sketch, sketch.same(element));
                        return with(sketch.text());
                    }));
        }

        private Map<String, String> with(String text) {
            Map<String, String> resources = new TreeMap<>(runbook);
            resources.put(file, text);
            // an editor would not deploy a phase that is no longer called
            resources
                    .keySet()
                    .removeIf(one -> one.endsWith(".bpmn") && !one.equals(file) && isUncalled(resources, one));
            return resources;
        }

        private static boolean isUncalled(Map<String, String> resources, String phase) {
            String call = "calledElement=\"" + phase.replaceFirst(".*/", "").replace(".bpmn", "") + "\"";
            return resources.get(phase).contains("isStartableInTasklist=\"false\"")
                    && resources.values().stream().noneMatch(text -> text.contains(call));
        }

        boolean is(String name) {
            return name().equals(name);
        }
    }
}
