package io.quiesce.runbooks.folder;

import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.files.StackFiles;
import io.quiesce.runbooks.folder.FolderFileContent.DecodedText;
import io.quiesce.runbooks.folder.FolderFileContent.Unusable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The scripts of the watched folder, which override the shipped ones. Pure. */
final class FolderScripts {

    private final Path folder;
    private final Map<String, String> shipped;
    private final Map<String, String> own = new TreeMap<>();

    /** Why a file cannot be used, by its name. It counts only for the runbooks that need the file. */
    private final Map<String, String> faults = new TreeMap<>();

    private final List<ScriptStack> ownStacks;

    /** @param diagrams those of the folder */
    FolderScripts(
            FolderFiles files,
            Map<String, String> shipped,
            Collection<String> diagrams,
            Collection<String> shippedDiagrams) {
        this.folder = files.folder();
        files.contents().forEach((path, content) -> FolderFiles.scriptName(path).ifPresent(name -> add(name, content)));
        Map<String, String> present = new TreeMap<>(own);
        faults.keySet().forEach(name -> present.put(name, ""));
        this.ownStacks = ScriptStack.among(
                present,
                Stream.concat(diagrams.stream(), shippedDiagrams.stream()).toList());
        this.shipped = ScriptStack.scriptsFor(diagrams, shipped);
        // a stack in the folder fully replaces a shipped stack of the same name
        ownStacks.forEach(stack -> this.shipped.keySet().removeIf(name -> name.startsWith(stack.folder())));
        shipped.forEach((name, text) -> {
            if (own.containsKey(name)) {
                this.shipped.put(name, text);
            }
        });
    }

    /** Returns the stacks whose {@code stack.yml} is in the folder. */
    List<ScriptStack> ownStacks() {
        return ownStacks;
    }

    /** Returns the folder's own stacks, and the shipped stacks from which one of its diagrams was generated. */
    List<ScriptStack> stacks() {
        return Stream.concat(
                        ScriptStack.among(shipped, List.of()).stream()
                                .filter(stack -> ownStacks.stream()
                                        .noneMatch(other -> other.name().equals(stack.name()))),
                        ownStacks.stream())
                .toList();
    }

    private void add(String name, FolderFileContent content) {
        if (own.containsKey(name) || faults.containsKey(name)) {
            faults.put(name, "It exists twice, also in %s. Keep only one.".formatted(ScriptFiles.PLACE));
        } else if (content instanceof Unusable unusable) {
            faults.put(name, unusable.why());
        } else if (content instanceof DecodedText text) {
            own.put(name, text.text());
        }
    }

    /** Returns the text of each script, by the name that commands use. */
    Map<String, String> all() {
        Map<String, String> all = new TreeMap<>(shipped);
        all.putAll(own);
        return all;
    }

    /** Whether a file of a deployment comes from this folder. */
    boolean holds(String resource) {
        return FolderFiles.scriptName(resource).filter(own::containsKey).isPresent();
    }

    /** Whether the folder has its own version of one of the {@link StackFiles} that a runbook reads. */
    boolean describeStackOf(Runbook runbook) {
        return runbook.resources().keySet().stream()
                .flatMap(resource -> FolderFiles.scriptName(resource).stream())
                .anyMatch(name -> StackFiles.isStackFile(name) && isEdited(name));
    }

    private boolean isEdited(String name) {
        return own.containsKey(name) && !own.get(name).equals(shipped.get(name));
    }

    /** Reports the keys of a {@code stack.yml} that are valid, but would have no effect. */
    List<FolderRefusal> idleSettings(Collection<String> diagrams) {
        List<FolderRefusal> found = new ArrayList<>();
        for (String name : own.keySet()) {
            if (name.endsWith("/" + ScriptStack.DESCRIPTION) && isEdited(name)) {
                StackFile file = StackFiles.parse(own.get(name));
                StackFile original = StackFiles.parse(shipped.getOrDefault(name, ""));
                file.dataChecks().stream()
                        .filter(check -> all().keySet().stream().noneMatch(script -> script.endsWith("/" + check)))
                        .filter(check -> diagrams.stream().noneMatch(diagram -> diagram.contains(check)))
                        .map(check -> "It lists %s under data-checks, but there is no such check. Correct the name."
                                .formatted(check))
                        .forEach(why -> found.add(FolderRefusal.ofSetting(name, folder, why)));
                if (!file.groups().isEmpty() && !file.groups().equals(original.groups())) {
                    found.add(FolderRefusal.ofSetting(
                            name,
                            folder,
                            "It has groups, but inventory import reads only those of shipped stacks. Remove the key."));
                }
                file.title()
                        .filter(title -> !file.title().equals(original.title()))
                        .filter(title -> ownStacks.stream().noneMatch(stack -> name.startsWith(stack.folder())))
                        .map(
                                "It has the title %s, but the stack's diagrams have their own names. Remove the key."
                                        ::formatted)
                        .ifPresent(why -> found.add(FolderRefusal.ofSetting(name, folder, why)));
            }
        }
        return found;
    }

    /**
     * Lists the unusable scripts that a runbook needs. It must not be deployed then, because it would get the shipped
     * scripts in their place.
     */
    List<String> faultsOf(Runbook runbook) {
        Map<String, String> known = all();
        faults.keySet().forEach(name -> known.put(name, ""));
        Set<String> needed = ScriptFiles.of(known).neededBy(diagramsOf(runbook));
        return faults.entrySet().stream()
                .filter(fault -> needed.contains(fault.getKey()))
                .map(fault -> fault.getKey() + ": " + fault.getValue())
                .toList();
    }

    private static Collection<String> diagramsOf(Runbook runbook) {
        Map<String, String> diagrams = new TreeMap<>(runbook.resources());
        diagrams.keySet().removeIf(resource -> FolderFiles.scriptName(resource).isPresent());
        return diagrams.values();
    }

    /**
     * Reports edited copies of shipped scripts, and {@link StackFiles}, that no runbook uses. Other unused files are
     * harmless.
     */
    List<FolderRefusal> unused(List<FolderRunbook> runbooks, String why) {
        return own.keySet().stream()
                .filter(name -> ownStacks.stream().noneMatch(stack -> name.startsWith(stack.folder())))
                .filter(name -> shipped.containsKey(name)
                        ? !shipped.get(name).equals(own.get(name))
                        : StackFiles.isStackFile(name))
                .filter(name -> runbooks.stream().noneMatch(one -> one.files().containsKey(ScriptFiles.PLACE + name)))
                .map(name -> FolderRefusal.ofFile(name, folder, why))
                .toList();
    }
}
