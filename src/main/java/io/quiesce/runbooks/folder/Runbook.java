package io.quiesce.runbooks.folder;

import io.quiesce.core.basics.Json;
import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.files.ScriptFiles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One runbook with all files that must be deployed together: its diagram, the called processes, their forms and their scripts.
 *
 * @param id the process id
 * @param processes the ids of its own process and of those that it calls, directly or through others
 * @param resources file contents by resource name, such as {@code processes/x.bpmn}
 * @param stack the only stack that the runbook is for; empty if its diagram names none
 * @param needsSite whether it is of use only if the inventory has a site
 */
public record Runbook(
        String id, Set<String> processes, Map<String, String> resources, Optional<String> stack, boolean needsSite) {

    private record ParsedDiagram(String file, String xml, Outline process) {}

    /**
     * Finds the runbooks, which are the processes that people may start. A called runbook is sorted after its callers.
     * Each deployment creates a new version of every process in it, and people must start the version from the
     * runbook's own deployment. Missing files are left out, and an unreadable diagram counts as a runbook. The
     * deployment check reports both faults.
     *
     * @param diagrams the XML of each diagram, by file name
     * @param forms the JSON of each form, by file name
     * @param scripts the text of each script, by the name that commands use
     */
    public static List<Runbook> among(
            Map<String, String> diagrams, Map<String, String> forms, Map<String, String> scripts) {
        Map<String, ParsedDiagram> byProcess = new TreeMap<>();
        List<Runbook> runbooks = new ArrayList<>();
        InlinedPhases.callEditedPhases(diagrams).forEach((file, xml) -> {
            Optional<Outline> process = Outline.of(xml);
            if (process.isPresent()) {
                byProcess.put(process.get().id(), new ParsedDiagram(file, xml, process.get()));
            } else {
                runbooks.add(new Runbook(file, Set.of(), Map.of("processes/" + file, xml), Optional.empty(), false));
            }
        });
        Map<String, Map.Entry<String, String>> formFiles = new TreeMap<>();
        forms.forEach((file, text) -> formFiles.put(formIn(file, text), Map.entry(file, text)));
        for (ParsedDiagram diagram : byProcess.values()) {
            if (diagram.process().isStartable()) {
                runbooks.add(gather(diagram.process(), byProcess, formFiles, scripts));
            }
        }
        runbooks.sort(Comparator.comparing((Runbook runbook) -> callers(runbook.id(), runbooks)));
        return runbooks;
    }

    /** Returns the id by which diagrams refer to a form. Falls back to the file's base name if it is unreadable. */
    static String formIn(String file, String text) {
        String byName = file.replaceFirst("(?i)\\.form$", "");
        return Json.parse(text).map(form -> form.path("id").asText(byName)).orElse(byName);
    }

    private static long callers(String id, List<Runbook> runbooks) {
        return runbooks.stream()
                .filter(other -> !other.id().equals(id))
                .filter(other -> other.processes().contains(id))
                .count();
    }

    /** @param formFiles the file name and the text of each form, by its id */
    private static Runbook gather(
            Outline root,
            Map<String, ParsedDiagram> byProcess,
            Map<String, Map.Entry<String, String>> formFiles,
            Map<String, String> scripts) {
        Map<String, String> resources = new TreeMap<>();
        Set<String> processes = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(root.id()));
        while (!open.isEmpty()) {
            String id = open.pop();
            ParsedDiagram diagram = byProcess.get(id);
            if (processes.add(id) && diagram != null) {
                resources.put("processes/" + diagram.file(), diagram.xml());
                diagram.process().forms().stream()
                        .map(formFiles::get)
                        .filter(Objects::nonNull)
                        .forEach(form -> resources.put("forms/" + form.getKey(), form.getValue()));
                diagram.process().calls().forEach(open::push);
            }
        }
        resources.putAll(ScriptFiles.NONE.completion(resources.values(), scripts));
        return new Runbook(root.id(), Set.copyOf(processes), Map.copyOf(resources), root.stack(), root.needsSite());
    }

    /** A runbook that names a stack is deployed only if the inventory has a cluster with that stack. */
    public boolean isOfUseIn(Inventory inventory) {
        if (needsSite) {
            return !inventory.sites().isEmpty();
        }
        return stack.map(word -> inventory.clusters().stream()
                        .anyMatch(cluster -> cluster.stack().id().equals(word)))
                .orElse(true);
    }
}
