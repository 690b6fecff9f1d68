package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.DiagramText;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.instance.Process;

/** Parses each diagram once, however often it is asked for. Not thread-safe. */
public final class ParsedProcesses {

    private final Map<String, Optional<Process>> byText = new HashMap<>();

    /** Returns the diagram's process; empty if it cannot be read. */
    Optional<Process> in(String xml) {
        return byText.computeIfAbsent(xml, ParsedProcesses::parse);
    }

    Optional<String> idIn(String xml) {
        return in(xml).map(Process::getId);
    }

    /** Skips pools that are only illustrations, which are marked as not executable. */
    private static Optional<Process> parse(String xml) {
        try {
            return DiagramText.read(xml).getModelElementsByType(Process.class).stream()
                    .filter(process -> !"false".equals(process.getAttributeValue("isExecutable")))
                    .findFirst();
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }
}
