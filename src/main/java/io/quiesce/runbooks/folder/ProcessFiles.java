package io.quiesce.runbooks.folder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The diagrams of a folder, one file for each process. An editor may copy a diagram and forget to change its process
 * id. The file named after the process then stays in effect. Pure.
 *
 * @param diagrams the diagrams that can be deployed, by file name
 * @param processes the ids of all processes, including those that cannot be deployed
 * @param faults a refusal for each process that is in more than one file
 */
public record ProcessFiles(Map<String, String> diagrams, Set<String> processes, List<FolderRefusal> faults) {

    public ProcessFiles {
        diagrams = new TreeMap<>(diagrams);
        processes = Set.copyOf(processes);
        faults = List.copyOf(faults);
    }

    /** @param diagrams the XML of each diagram, by file name */
    public static ProcessFiles among(Map<String, String> diagrams, Path folder) {
        Map<String, Set<String>> filesOf = new TreeMap<>();
        diagrams.forEach((file, text) -> Outline.of(text)
                .map(Outline::id)
                .ifPresent(id ->
                        filesOf.computeIfAbsent(id, any -> new TreeSet<>()).add(file)));
        Map<String, String> deployable = new TreeMap<>(diagrams);
        List<FolderRefusal> faults = new ArrayList<>();
        filesOf.forEach((id, files) -> {
            if (files.size() > 1) {
                String own = id + ".bpmn";
                boolean hasOwnFile = files.remove(own);
                deployable.keySet().removeAll(files);
                faults.add(hasOwnFile ? copies(id, own, files, folder) : ambiguity(id, files, folder));
            }
        });
        return new ProcessFiles(deployable, filesOf.keySet(), faults);
    }

    private static FolderRefusal copies(String id, String own, Set<String> copies, Path folder) {
        return FolderRefusal.ofFile(
                String.join(", ", copies),
                folder,
                "It contains the process %s, and so does %s. Give the process another id, or leave the file out."
                        .formatted(id, own));
    }

    private static FolderRefusal ambiguity(String id, Set<String> files, Path folder) {
        return new FolderRefusal(
                "The process %s in %s is not deployed".formatted(id, folder),
                List.of("It is in more than one file: %s. Give the others another id, or leave them out."
                        .formatted(String.join(", ", files))));
    }
}
