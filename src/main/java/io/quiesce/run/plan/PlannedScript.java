package io.quiesce.run.plan;

import io.quiesce.core.command.Script;
import java.util.List;

/**
 * The script that a step of a plan runs. The texts are added by {@link StoredView#withScripts}.
 *
 * @param sentence its first comment line; empty if it has none
 * @param arguments what follows its name in the command
 * @param files its own name, then those of the files that it uses
 * @param sha256 covers the names and the texts of these files; the record of the command shows it too
 */
public record PlannedScript(String name, String sentence, String arguments, List<String> files, String sha256) {

    public PlannedScript {
        files = List.copyOf(files);
    }

    public static PlannedScript of(Script script, String arguments) {
        return new PlannedScript(
                script.name(),
                script.sentence(),
                arguments,
                List.copyOf(script.files().keySet()),
                script.sha256());
    }

    /** For a step that does not run, and whose texts the plan therefore lacks. */
    public PlannedScript withoutFiles() {
        return new PlannedScript(name, sentence, arguments, List.of(), sha256);
    }
}
