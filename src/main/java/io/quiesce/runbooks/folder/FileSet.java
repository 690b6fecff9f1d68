package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.runbooks.files.ScriptFiles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Resolves the references among the files of a deployment, whatever the files are named. Immutable. */
public final class FileSet {

    private final Map<String, FileText> files;
    private final Map<String, Outline> outlines = new TreeMap<>();
    private final Map<String, RunbookFile> diagrams = new TreeMap<>();
    private final Map<String, RunbookFile> forms = new TreeMap<>();
    private final ScriptFiles scripts;

    /** @param files by their names in the deployment; the rules report those that cannot be read */
    public FileSet(Map<String, FileText> files) {
        this.files = new TreeMap<>(files);
        this.scripts = new ScriptFiles(files);
        this.files.forEach((name, file) -> index(name, file.text()));
    }

    private void index(String name, String text) {
        FileKind kind = FileKind.of(name, text);
        if (kind == FileKind.FORM) {
            String id = Runbook.formIn(FileNames.last(name), text);
            forms.put(id, new RunbookFile(kind, id, name, text));
        } else if (kind == FileKind.DIAGRAM && !DiagramText.hasDocumentType(text)) {
            for (Outline process : Outline.allIn(text)) {
                outlines.put(process.id(), process);
                diagrams.put(process.id(), new RunbookFile(kind, process.id(), name, text));
            }
        }
    }

    /** Returns the ids of the processes that are runbooks, as opposed to phases. */
    public List<String> runbooks() {
        return outlines.values().stream()
                .filter(process -> process.isExecutable() && process.isStartable())
                .map(Outline::id)
                .toList();
    }

    /** Returns empty if the runbook is not here, or declares no purpose. */
    public Optional<RunbookPurpose> declaredPurpose(String runbook) {
        return Optional.ofNullable(outlines.get(runbook)).flatMap(Outline::purpose);
    }

    public Optional<RunbookFile> find(FileKind kind, String id) {
        return switch (kind) {
            case DIAGRAM -> Optional.ofNullable(diagrams.get(id));
            case FORM -> Optional.ofNullable(forms.get(id));
            case OTHER ->
                scripts.fileOf(id)
                        .map(name -> new RunbookFile(
                                kind,
                                id,
                                name,
                                Objects.requireNonNull(files.get(name)).text()));
        };
    }

    /** Returns a runbook's diagram, followed by the phases, forms and scripts that it uses. */
    public List<RunbookFile> usedBy(String runbook) {
        List<RunbookFile> used = diagramsAndForms(List.of(runbook), this);
        scripts.neededBy(used.stream().map(RunbookFile::text).toList())
                .forEach(script -> find(FileKind.OTHER, script).ifPresent(used::add));
        return List.copyOf(used);
    }

    /** Returns the phases and forms of {@code shipped} that the processes here need and lack, by resource name. */
    public Map<String, String> completion(FileSet shipped) {
        Map<String, String> supplied = new TreeMap<>();
        diagramsAndForms(outlines.keySet(), shipped).forEach(file -> supplied.put(file.resource(), file.text()));
        supplied.keySet().removeAll(files.keySet());
        return supplied;
    }

    /** Whether a runbook here would use a file of another version, if that were added. */
    public boolean wouldUse(RunbookFile other) {
        Map<String, FileText> all = new TreeMap<>(files);
        all.putIfAbsent(other.resource(), FileText.of(other.text()));
        FileSet extended = new FileSet(all);
        return runbooks().stream()
                .flatMap(runbook -> extended.usedBy(runbook).stream())
                .anyMatch(file -> file.kind() == other.kind() && file.id().equals(other.id()));
    }

    /** Follows the calls of these processes, and takes from {@code fallback} what is not here. */
    private List<RunbookFile> diagramsAndForms(Collection<String> roots, FileSet fallback) {
        List<RunbookFile> found = new ArrayList<>();
        Set<String> formIds = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            String id = open.remove();
            FileSet owner = outlines.containsKey(id) ? this : fallback;
            Outline process = owner.outlines.get(id);
            if (process != null && seen.add(id)) {
                owner.find(FileKind.DIAGRAM, id).ifPresent(found::add);
                formIds.addAll(process.forms());
                open.addAll(process.calls());
            }
        }
        formIds.forEach(id -> find(FileKind.FORM, id)
                .or(() -> fallback.find(FileKind.FORM, id))
                .ifPresent(found::add));
        return found;
    }
}
