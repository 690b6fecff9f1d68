package io.quiesce.runbooks.folder;

import java.nio.file.Path;
import java.util.List;

/**
 * A runbook or file that is not deployed, or a setting that has no effect.
 *
 * @param what a sentence that names it, without a full stop
 * @param why an entry for each fault, with its place and its remedy
 */
public record FolderRefusal(String what, List<String> why) {
    public FolderRefusal {
        why = List.copyOf(why);
    }

    public static FolderRefusal ofRunbook(String runbook, Path folder, List<String> why) {
        return new FolderRefusal("The runbook %s in %s is not deployed".formatted(runbook, folder), why);
    }

    static FolderRefusal ofSetting(String file, Path folder, String why) {
        return new FolderRefusal("A setting of the file %s in %s has no effect".formatted(file, folder), List.of(why));
    }

    static FolderRefusal ofFile(String file, Path folder, String why) {
        return new FolderRefusal("The file %s in %s is not deployed".formatted(file, folder), List.of(why));
    }
}
