package io.quiesce.runbooks.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.jspecify.annotations.Nullable;

/**
 * Parses the diagrams and forms of a deployment. An unreadable file is a breach; the others are still read.
 *
 * <p>An unreadable file may contain a process or form that another file refers to. Rules ask {@link #mayHold} so that
 * they do not report the same fault twice.
 */
final class ReadFiles {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SAVE_IT = "Open and save it in Camunda Modeler.";

    private final Map<String, Diagram> diagrams = new TreeMap<>();
    private final Map<String, Form> forms = new TreeMap<>();
    private final Map<String, String> notExecutable = new TreeMap<>();
    private final Map<String, String> unread = new TreeMap<>();
    private final List<Breach> breaches = new ArrayList<>();

    ReadFiles(Submission submission) {
        submission.files().forEach(this::read);
    }

    /** The executable processes, by id. */
    Map<String, Diagram> diagrams() {
        return diagrams;
    }

    /** The forms, by their own id. */
    Map<String, Form> forms() {
        return forms;
    }

    /** Returns the file of each non-executable process, by process id. */
    Map<String, String> notExecutable() {
        return notExecutable;
    }

    List<Breach> breaches() {
        return breaches;
    }

    /** Whether an unreadable file mentions this id, or is named after it. */
    boolean mayHold(String id) {
        return unread.entrySet().stream()
                .anyMatch(file -> stem(file.getKey()).equals(id)
                        || file.getValue().contains('"' + id + '"')
                        || file.getValue().contains("'" + id + "'"));
    }

    private static String stem(String file) {
        return file.substring(file.lastIndexOf('/') + 1).replaceFirst("\\..*$", "");
    }

    private void read(String file, FileText content) {
        FileKind kind = FileKind.of(file, content.text());
        if (kind == FileKind.OTHER) {
            return;
        }
        if (content.fault().isPresent()) {
            FileText.Fault fault = content.fault().get();
            unreadable(file, "", content.text(), fault.problem(), fault.remedy());
        } else if (kind == FileKind.DIAGRAM) {
            readDiagram(file, content.text());
        } else {
            readForm(file, content.text());
        }
    }

    private void readDiagram(String file, String text) {
        Optional<String> engine = ForeignEngine.of(text);
        if (engine.isPresent()) {
            unreadable(
                    file,
                    "",
                    text,
                    "The diagram is made for %s, and this engine reads nothing of its steps, forms and settings."
                            .formatted(engine.get()),
                    "Draw it in Camunda Modeler as a diagram for Camunda 7.");
            return;
        }
        if (DiagramText.hasDocumentType(text)) {
            unreadable(
                    file,
                    "",
                    text,
                    "It has a document type (<!DOCTYPE …>), which could make Quiesce load other files.",
                    "Delete the document type.");
            return;
        }
        BpmnModelInstance model;
        try {
            model = DiagramText.read(text);
        } catch (RuntimeException broken) {
            unreadable(file, "", text, "This is no BPMN diagram: " + causeOf(broken) + ".", SAVE_IT);
            return;
        }
        model.getModelElementsByType(Process.class).forEach(process -> readProcess(file, text, process));
    }

    private void readProcess(String file, String text, Process process) {
        @Nullable String id = process.getId();
        @Nullable String executable = process.getAttributeValue("isExecutable");
        if ("false".equals(executable)) {
            notExecutable.put(String.valueOf(id), file);
        } else if (id == null) {
            unreadable(file, "", text, "There is a process without an id.", "Give it an id in Camunda Modeler.");
        } else if (executable == null) {
            unreadable(
                    file,
                    id,
                    text,
                    "The process does not say whether it is executable: the engine leaves it out today and"
                            + " reads it after its next start.",
                    "Set 'Executable' of the process, or of its pool; if it is only drawn to be read,"
                            + " clear it again.");
        } else if (diagrams.containsKey(id)) {
            unreadable(
                    file,
                    id,
                    text,
                    "The file %s holds a process of this id too."
                            .formatted(diagrams.get(id).file()),
                    "Leave one of them out, or give one another id.");
        } else {
            keep(file, text, new Diagram(file, process));
        }
    }

    private void keep(String file, String text, Diagram diagram) {
        if (diagram.all(FlowElement.class).anyMatch(element -> element.getId() == null)) {
            unreadable(file, diagram.id(), text, "There are elements without an id in this process.", SAVE_IT);
        } else {
            diagrams.put(diagram.id(), diagram);
        }
    }

    private void readForm(String file, String text) {
        try {
            JsonNode schema = JSON.readTree(text);
            String id = schema.path("id").asText();
            if (id.isEmpty()) {
                unreadable(file, "", text, "This is no form with an id.", "Create it with Camunda Modeler as a form.");
            } else {
                forms.put(id, new Form(file, id, schema));
            }
        } catch (JsonProcessingException broken) {
            unreadable(
                    file,
                    "",
                    text,
                    "This is no form, by its line %d: %s."
                            .formatted(broken.getLocation().getLineNr(), broken.getOriginalMessage()),
                    SAVE_IT);
        }
    }

    private void unreadable(String file, String element, String text, String problem, String remedy) {
        unread.put(file, text);
        breaches.add(new Breach(file, element, Rule.UNREADABLE_FILE, problem, remedy));
    }

    private static String causeOf(Throwable broken) {
        Throwable cause = broken;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}
