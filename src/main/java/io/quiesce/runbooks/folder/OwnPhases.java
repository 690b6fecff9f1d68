package io.quiesce.runbooks.folder;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A diagram may show the calls of a phase itself, each with the property {@code partOf}. If a user has changed that
 * phase, the diagram calls it in their place. Pure.
 */
final class OwnPhases {

    private static final Pattern PART_OF = Pattern.compile("name=\"partOf\" value=\"([\\w-]+)\"");
    private static final Pattern CALL = Pattern.compile("<bpmn:callActivity id=\"(\\w+)\"");

    private OwnPhases() {}

    /** @param diagrams the XML of each diagram, by file name */
    static Map<String, String> calledIn(Map<String, String> diagrams) {
        Map<String, String> edited = new TreeMap<>(diagrams);
        edited.replaceAll((file, xml) -> PART_OF.matcher(xml)
                .results()
                .map(part -> part.group(1))
                .distinct()
                .filter(phase -> isOwn(phase, diagrams.values()))
                .reduce(xml, OwnPhases::calling));
        return edited;
    }

    private static boolean isOwn(String phase, Collection<String> diagrams) {
        String shipped = RunbookFiles.diagramsInJar().texts().getOrDefault(phase + ".bpmn", "");
        Pattern process = Pattern.compile("[<:]process\\s[^>]*\\bid=[\"']%s[\"']".formatted(phase));
        return diagrams.stream()
                .anyMatch(xml ->
                        process.matcher(xml).find() && !xml.replace("\r", "").equals(shipped));
    }

    /** The call with the most mappings stays. Parts that an editor has rewired are left alone. */
    private static String calling(String xml, String phase) {
        try {
            List<String> parts = PART_OF.matcher(xml)
                    .results()
                    .filter(part -> part.group(1).equals(phase))
                    .map(part -> DiagramEdits.lastOf(CALL, xml.substring(0, part.start()))
                            .group(1))
                    .toList();
            String kept = Collections.max(parts, Comparator.comparing(id -> DiagramEdits.element(xml, "id", id)
                    .split("<camunda:in ", -1)
                    .length));
            String shorter = parts.stream().filter(id -> !id.equals(kept)).reduce(xml, DiagramEdits::without);
            String call = DiagramEdits.element(shorter, "id", kept);
            return shorter.replace(
                    call,
                    call.replaceAll(" camunda:modelerTemplate\\w*=\"[^\"]*\"", "")
                            .replaceFirst(" name=\"[^\"]*\"", " name=\"Run %s\"".formatted(phase))
                            .replaceFirst(" calledElement=\"[^\"]*\"", " calledElement=\"%s\"".formatted(phase)));
        } catch (IllegalStateException rewired) {
            return xml;
        }
    }
}
