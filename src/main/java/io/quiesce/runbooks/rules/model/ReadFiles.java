package io.quiesce.runbooks.rules.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.forms.Form;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/**
 * Parses the diagrams and forms of a deployment. An unreadable file is a violation; the others are still read.
 *
 * <p>An unreadable file may contain a process or form that another file refers to. Rules ask {@link #mayHold} so that
 * they do not report the same fault twice.
 */
public final class ReadFiles {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, Diagram> diagrams = new TreeMap<>();
    private final Map<String, Element> roots = new TreeMap<>();
    private final Map<String, ParsedForm> forms = new TreeMap<>();
    private final Map<String, String> notExecutable = new TreeMap<>();
    private final Map<String, String> unread = new TreeMap<>();
    private final Map<String, List<Located<CallActivity>>> calls = new HashMap<>();
    private final WorkBudget budget;
    private final List<Violation> violations = new ArrayList<>();

    public ReadFiles(Submission submission, WorkBudget budget) {
        this.budget = budget;
        submission.files().forEach((file, content) -> {
            read(file, content);
            if (violations.stream().anyMatch(violation -> violation.file().equals(file))) {
                unread.put(file, content.text());
            }
        });
        diagrams.values()
                .forEach(diagram -> diagram.all(CallActivity.class)
                        .forEach(call -> calls.computeIfAbsent(
                                        String.valueOf(call.getCalledElement()), any -> new ArrayList<>())
                                .add(new Located<>(diagram, call))));
    }

    /** The executable processes, by id. */
    public Map<String, Diagram> diagrams() {
        return diagrams;
    }

    WorkBudget budget() {
        return budget;
    }

    /** Returns the call activities that call a process. */
    List<Located<CallActivity>> callsOf(String process) {
        return calls.getOrDefault(process, List.of());
    }

    /** The root element of each readable diagram, by file name. */
    public Map<String, Element> roots() {
        return roots;
    }

    /** The forms, by their own id. */
    Map<String, ParsedForm> forms() {
        return forms;
    }

    /** Returns the file of each non-executable process, by process id. */
    public Map<String, String> notExecutable() {
        return notExecutable;
    }

    public List<Violation> violations() {
        return violations;
    }

    /** Whether an unreadable file mentions this id, or is named after it. */
    public boolean mayHold(String id) {
        unread.values().forEach(text -> budget.spend(text.length() / 16));
        return unread.entrySet().stream()
                .anyMatch(file -> stem(file.getKey()).equals(id) || Expressions.quotes(file.getValue(), id));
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
            FileText.DecodingFault fault = content.fault().get();
            violations.add(new Violation(file, Rule.UNREADABLE_FILE, fault.problem(), fault.remedy()));
        } else if (kind == FileKind.DIAGRAM) {
            readDiagram(file, content.text());
        } else {
            readForm(file, content.text());
        }
    }

    private void readDiagram(String file, String text) {
        Optional<String> engine = ForeignEngine.detect(text);
        if (engine.isPresent()) {
            violations.add(FileSentences.foreignEngine(file, engine.get()));
            return;
        }
        if (DiagramText.hasDocumentType(text)) {
            violations.add(FileSentences.documentType(file));
            return;
        }
        BpmnModelInstance model;
        try {
            model = DiagramText.read(text);
        } catch (RuntimeException broken) {
            violations.add(FileSentences.noDiagram(file, broken));
            return;
        }
        Element root = ((Document) model.getDocument().getDomSource().getNode()).getDocumentElement();
        roots.put(file, root);
        model.getModelElementsByType(Process.class).forEach(process -> readProcess(file, process, root));
    }

    private void readProcess(String file, Process process, Element root) {
        @Nullable String id = process.getId();
        @Nullable String executable = process.getAttributeValue("isExecutable");
        if ("false".equals(executable)) {
            notExecutable.put(String.valueOf(id), file);
        } else if (id == null) {
            violations.add(FileSentences.processWithoutId(file));
        } else if (executable == null) {
            violations.add(FileSentences.executableUnsaid(file, id));
        } else if (diagrams.containsKey(id)) {
            violations.add(
                    FileSentences.duplicateProcess(file, id, diagrams.get(id).file()));
        } else {
            Element xml = Expressions.childrenOf(root).stream()
                    .filter(child -> id.equals(child.getAttribute("id")))
                    .findFirst()
                    .orElse(root);
            keep(file, new Diagram(file, process, xml, budget));
        }
    }

    private void keep(String file, Diagram diagram) {
        if (diagram.all(FlowElement.class).anyMatch(element -> element.getId() == null)) {
            violations.add(FileSentences.elementsWithoutId(file, diagram.id()));
        } else {
            diagrams.put(diagram.id(), diagram);
        }
    }

    private void readForm(String file, String text) {
        try {
            JsonNode schema = JSON.readTree(text);
            String id = schema.path("id").asText();
            if (id.isEmpty()) {
                violations.add(FileSentences.formWithoutId(file));
            } else {
                forms.put(id, new ParsedForm(file, id, new Form(schema)));
            }
        } catch (JsonProcessingException broken) {
            violations.add(FileSentences.noForm(file, broken));
        }
    }

    /** Other engines that run BPMN. Each keeps its steps, forms and settings in a namespace of its own. */
    private static final class ForeignEngine {

        private static final Map<String, String> ENGINES = Map.of(
                "http://operaton.org/schema/1.0/bpmn", "Operaton",
                "http://camunda.org/schema/zeebe/1.0", "Camunda 8",
                "http://flowable.org/bpmn", "Flowable",
                "http://www.jboss.org/drools", "jBPM");

        /** Camunda 7 reads its own namespace, and that of Activiti, from which it was forked. */
        private static final String OURS = "http://camunda.org/schema/1.0/bpmn";

        private static final String OLD = "http://activiti.org/bpmn";

        /** Names the other engine that a diagram is made for; empty if none, or if it also has one of our namespaces. */
        static Optional<String> detect(String diagram) {
            return diagram.contains(OURS) || diagram.contains(OLD)
                    ? Optional.empty()
                    : ENGINES.entrySet().stream()
                            .filter(engine -> Expressions.quotes(diagram, engine.getKey()))
                            .map(engine -> "%s (%s)".formatted(engine.getValue(), engine.getKey()))
                            .findFirst();
        }
    }
}
