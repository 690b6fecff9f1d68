package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.folder.FolderFileContent.DecodedText;
import io.quiesce.runbooks.folder.FolderFileContent.Unusable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The runbooks in the watched folder, completed with the shipped files that they need. A file in the folder replaces a
 * shipped file with the same name, process id or form id. Pure.
 *
 * @param faults files that no runbook can be deployed with
 */
public record FolderRunbooks(List<FolderRunbook> runbooks, List<FolderRefusal> faults) {

    public FolderRunbooks {
        runbooks = List.copyOf(runbooks);
        faults = List.copyOf(faults);
    }

    /** Runs the interpreters of this machine, without running a script. */
    public List<FolderRefusal> syntaxErrors() {
        Map<String, String> files = new TreeMap<>();
        runbooks.forEach(one -> files.putAll(one.runbook().resources()));
        return LocalSyntax.errors(files);
    }

    /** Finds the runbooks in a folder, given the shipped diagrams, forms and scripts by file name. */
    static FolderRunbooks of(
            FolderFiles folder, Map<String, String> diagrams, Map<String, String> forms, Map<String, String> scripts) {
        return DiagramText.parsingOnce(
                () -> new FolderMerge(folder, scripts, diagrams.values()).runbooks(diagrams, forms));
    }

    /** Merges the folder's files with the shipped files. */
    private static final class FolderMerge {

        private static final String UNUSED =
                "No runbook in the folder uses it, so it has no effect. Add the runbook that uses it to the folder.";

        private final Path folder;
        private final FolderScripts scripts;
        private final Set<String> names = new TreeSet<>();
        private final Set<String> ids = new HashSet<>();
        private final Map<String, String> usable = new TreeMap<>();
        private final List<FolderRefusal> faults = new ArrayList<>();

        FolderMerge(FolderFiles files, Map<String, String> shippedScripts, Collection<String> shippedDiagrams) {
            this.folder = files.folder();
            Map<String, List<Map.Entry<String, FolderFileContent>>> byName = files.contents().entrySet().stream()
                    .filter(file -> FolderFiles.scriptName(file.getKey()).isEmpty())
                    .collect(Collectors.groupingBy(
                            file -> FileNames.last(file.getKey()), TreeMap::new, Collectors.toList()));
            names.addAll(byName.keySet());
            byName.forEach((name, same) -> {
                if (same.size() > 1) {
                    String places = same.stream().map(Map.Entry::getKey).collect(Collectors.joining(", "));
                    fault(name, "It exists more than once: %s. Keep only one.".formatted(places));
                } else if (same.get(0).getValue() instanceof Unusable unusable) {
                    fault(same.get(0).getKey(), unusable.why());
                } else if (same.get(0).getValue() instanceof DecodedText text) {
                    usable.put(name, text.text());
                }
            });
            leaveOutCopies();
            this.scripts = new FolderScripts(files, shippedScripts, usable.values(), shippedDiagrams);
        }

        private void fault(String file, String why) {
            faults.add(FolderRefusal.ofFile(file, folder, why));
        }

        private void leaveOutCopies() {
            Map<String, String> diagrams = new TreeMap<>(usable);
            diagrams.keySet().removeIf(name -> !isDiagram(name));
            ProcessFiles files = ProcessFiles.among(diagrams, folder);
            ids.addAll(files.processes());
            usable.keySet()
                    .removeIf(name -> isDiagram(name) && !files.diagrams().containsKey(name));
            faults.addAll(files.faults());
        }

        /** The scripts are set apart, so any file that is not a form is a diagram. */
        private static boolean isDiagram(String name) {
            return FileKind.byName(name) != FileKind.FORM;
        }

        FolderRunbooks runbooks(Map<String, String> shippedDiagrams, Map<String, String> shippedForms) {
            Map<String, String> diagrams = new TreeMap<>(shippedDiagrams);
            Map<String, String> forms = new TreeMap<>(shippedForms);
            for (ScriptStack stack : scripts.stacks()) {
                diagrams.putAll(stack.diagrams());
                forms.putAll(stack.forms());
            }
            Map<String, String> checks = CheckRunbooks.diagrams(scripts.all(), this::fault);
            diagrams.putAll(checks);
            Map<String, String> uneditedDiagrams = Map.copyOf(diagrams);
            Map<String, String> uneditedForms = Map.copyOf(forms);
            scripts.ownStacks().forEach(stack -> stack.refusal(folder).ifPresent(faults::add));
            Set<String> made = scripts.ownStacks().stream()
                    .flatMap(stack -> stack.diagrams().keySet().stream())
                    .collect(Collectors.toSet());
            diagrams.keySet().removeAll(names);
            diagrams.values()
                    .removeIf(xml -> Outline.of(xml).map(Outline::id).stream().anyMatch(ids::contains));
            Set<String> formsHere = usable.entrySet().stream()
                    .filter(file -> !isDiagram(file.getKey()))
                    .map(file -> Runbook.formIn(file.getKey(), file.getValue()))
                    .collect(Collectors.toSet());
            forms.keySet().removeAll(names);
            forms.entrySet().removeIf(form -> formsHere.contains(Runbook.formIn(form.getKey(), form.getValue())));
            usable.forEach((name, text) -> (isDiagram(name) ? diagrams : forms).put(name, text));
            List<FolderRunbook> found = Runbook.among(diagrams, forms, scripts.all()).stream()
                    // a runbook with an unreadable diagram has its file name as its id
                    .filter(runbook -> ids.contains(runbook.id())
                            || names.contains(runbook.id())
                            || made.contains(runbook.id() + ".bpmn")
                            || checks.containsKey(runbook.id() + ".bpmn")
                            || scripts.describeStackOf(runbook))
                    .map(runbook -> new FolderRunbook(
                            runbook,
                            filesFromFolder(runbook),
                            !ids.contains(runbook.id()) && !names.contains(runbook.id())))
                    .toList();
            reportUnused(found, uneditedDiagrams, uneditedForms);
            faults.addAll(scripts.unused(found, UNUSED));
            faults.addAll(scripts.idleSettings(diagrams.values()));
            return new FolderRunbooks(withUsableScripts(found), faults);
        }

        private List<FolderRunbook> withUsableScripts(List<FolderRunbook> found) {
            List<FolderRunbook> deployable = new ArrayList<>();
            for (FolderRunbook one : found) {
                List<String> why = scripts.faultsOf(one.runbook());
                if (why.isEmpty()) {
                    deployable.add(one);
                } else {
                    faults.add(FolderRefusal.ofRunbook(one.runbook().id(), folder, why));
                }
            }
            return deployable;
        }

        private void reportUnused(
                List<FolderRunbook> found, Map<String, String> shippedDiagrams, Map<String, String> shippedForms) {
            Map<String, String> unused = new TreeMap<>(usable);
            found.forEach(one -> one.files().keySet().forEach(resource -> unused.remove(FileNames.last(resource))));
            // people copy whole folders, so don't report unused files that equal the shipped ones
            unused.entrySet().removeAll(shippedDiagrams.entrySet());
            unused.entrySet().removeAll(shippedForms.entrySet());
            unused.keySet().forEach(name -> fault(name, UNUSED));
        }

        private Map<String, String> filesFromFolder(Runbook runbook) {
            return runbook.resources().entrySet().stream()
                    .filter(resource ->
                            scripts.holds(resource.getKey()) || usable.containsKey(FileNames.last(resource.getKey())))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }
    }
}
