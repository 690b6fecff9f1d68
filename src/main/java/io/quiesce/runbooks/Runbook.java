package io.quiesce.runbooks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.ExtensionProperty;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.jspecify.annotations.Nullable;

/**
 * One runbook with all files that must be deployed together: its diagram, the called processes, and their forms.
 *
 * @param id the process id
 * @param processes the ids of its own process and of those that it calls, directly or through others
 * @param resources file contents by resource name, such as {@code processes/x.bpmn}
 * @param stack the only stack that the runbook is for; empty if its diagram names none
 */
record Runbook(String id, Set<String> processes, Map<String, String> resources, Optional<String> stack) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Finds the runbooks, which are the processes that people may start. A called runbook is sorted after its callers.
     * Each deployment creates a new version of every process in it, and people must start the version from the
     * runbook's own deployment. Missing files are left out, and an unreadable diagram counts as a runbook. The
     * deployment check reports both faults.
     *
     * @param diagrams the XML of each diagram, by file name
     * @param forms the JSON of each form, by file name
     */
    static List<Runbook> among(Map<String, String> diagrams, Map<String, String> forms) {
        Map<String, BpmnModelInstance> models = new TreeMap<>();
        Map<String, String> fileOf = new TreeMap<>();
        List<Runbook> runbooks = new ArrayList<>();
        diagrams.forEach((file, xml) -> {
            Optional<BpmnModelInstance> read = read(xml);
            // a process without an id is a fault, which the check names
            Optional<Process> process = read.flatMap(Runbook::process).filter(found -> found.getId() != null);
            if (read.isPresent() && process.isPresent()) {
                String id = process.get().getId();
                models.put(id, read.get());
                fileOf.put(id, file);
            } else {
                runbooks.add(new Runbook(file, Set.of(), Map.of("processes/" + file, xml), Optional.empty()));
            }
        });
        Map<String, String> fileOfForm = new TreeMap<>();
        forms.forEach((file, text) -> fileOfForm.put(formIn(file, text), file));
        models.forEach((id, model) -> {
            if (process(model).filter(Process::isCamundaStartableInTasklist).isPresent()) {
                runbooks.add(gather(id, models, fileOf, diagrams, fileOfForm, forms));
            }
        });
        runbooks.sort(Comparator.comparing((Runbook runbook) -> callers(runbook.id(), runbooks)));
        return runbooks;
    }

    /** Returns the id of the diagram's process; empty if the diagram cannot be read. */
    static Optional<String> idIn(String xml) {
        return read(xml).flatMap(Runbook::process).map(Process::getId);
    }

    /** Returns the id by which diagrams refer to a form. Falls back to the file's base name if it is unreadable. */
    static String formIn(String file, String text) {
        String byName = file.replaceFirst("(?i)\\.form$", "");
        try {
            return JSON.readTree(text).path("id").asText(byName);
        } catch (JsonProcessingException unreadable) {
            return byName;
        }
    }

    /** Returns the diagram's process. Skips pools that are only illustrations, which are marked as not executable. */
    private static Optional<Process> process(BpmnModelInstance model) {
        return model.getModelElementsByType(Process.class).stream()
                .filter(process -> !"false".equals(process.getAttributeValue("isExecutable")))
                .findFirst();
    }

    private static Optional<BpmnModelInstance> read(String xml) {
        try {
            return Optional.of(DiagramText.read(xml));
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<String> stackOf(@Nullable BpmnModelInstance model) {
        return Optional.ofNullable(model)
                .flatMap(Runbook::process)
                .flatMap(process -> ExtensionProperty.filled(process, "stack"));
    }

    private static long callers(String id, List<Runbook> runbooks) {
        return runbooks.stream()
                .filter(other -> !other.id().equals(id))
                .filter(other -> other.processes().contains(id))
                .count();
    }

    private static Runbook gather(
            String id,
            Map<String, BpmnModelInstance> models,
            Map<String, String> fileOf,
            Map<String, String> diagrams,
            Map<String, String> fileOfForm,
            Map<String, String> forms) {
        Map<String, String> resources = new TreeMap<>();
        Set<String> seen = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(id));
        while (!open.isEmpty()) {
            String process = open.pop();
            if (!seen.add(process)) {
                continue;
            }
            BpmnModelInstance model = models.get(process);
            if (model == null) {
                continue;
            }
            String file = fileOf.get(process);
            resources.put("processes/" + file, diagrams.get(file));
            for (String form : formsOf(model)) {
                String formFile = fileOfForm.get(form);
                if (formFile != null) {
                    resources.put("forms/" + formFile, forms.get(formFile));
                }
            }
            model.getModelElementsByType(CallActivity.class)
                    .forEach(
                            call -> Optional.ofNullable(call.getCalledElement()).ifPresent(open::push));
        }
        return new Runbook(id, Set.copyOf(seen), Map.copyOf(resources), stackOf(models.get(id)));
    }

    private static Set<String> formsOf(BpmnModelInstance model) {
        Set<String> forms = new TreeSet<>();
        for (StartEvent start : model.getModelElementsByType(StartEvent.class)) {
            addIfNamed(forms, start.getCamundaFormRef());
        }
        for (UserTask task : model.getModelElementsByType(UserTask.class)) {
            addIfNamed(forms, task.getCamundaFormRef());
        }
        return forms;
    }

    private static void addIfNamed(Set<String> forms, @Nullable String form) {
        if (form != null) {
            forms.add(form);
        }
    }
}
