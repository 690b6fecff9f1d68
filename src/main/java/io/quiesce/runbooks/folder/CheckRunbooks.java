package io.quiesce.runbooks.folder;

import io.quiesce.core.command.ScriptNames;
import io.quiesce.runbooks.files.ScriptText;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes a read-only runbook of each script in {@code scripts/checks/}, so that people can run it on request. Pure. */
final class CheckRunbooks {

    private static final String FOLDER = ScriptNames.FOLDER + "checks/";
    private static final Pattern CHECK = Pattern.compile(FOLDER + "(\\w[\\w-]{0,99})(\\.\\w+)?");
    private static final String TEMPLATE = "checks-NAME.bpmn";

    private CheckRunbooks() {}

    /**
     * Returns the diagrams by file name. Leaves out the files that other scripts use, and any that is no script, such as
     * a README. A folder with a {@code stack.yml} is a stack instead.
     *
     * @param faults receives a script whose name is taken
     */
    static Map<String, String> diagrams(Map<String, String> scripts, BiConsumer<String, String> faults) {
        Map<String, String> inFolder = new TreeMap<>(scripts);
        inFolder.keySet().removeIf(name -> !name.startsWith(FOLDER));
        Set<String> used = inFolder.values().stream()
                .flatMap(text -> new ScriptText(text).uses().stream())
                .map(FOLDER::concat)
                .collect(Collectors.toSet());
        Map<String, String> diagrams = new TreeMap<>();
        if (inFolder.containsKey(FOLDER + ScriptStack.DESCRIPTION)) {
            return diagrams;
        }
        inFolder.forEach((name, text) -> {
            Matcher check = CHECK.matcher(name);
            if (used.contains(name) || !(text.startsWith("#!") || name.endsWith(".sh"))) {
                return;
            }
            if (!check.matches() || diagrams.containsKey(TEMPLATE.replace("NAME", check.group(1)))) {
                faults.accept(
                        name, "A check needs a name of its own, of letters, digits, _ and -, directly in " + FOLDER);
                return;
            }
            diagrams.put(
                    TEMPLATE.replace("NAME", check.group(1)),
                    StackTemplates.diagram(TEMPLATE)
                            .replace("NAME", check.group(1))
                            .replace(">" + FOLDER + check.group(1) + "<", ">" + name + "<"));
        });
        return diagrams;
    }
}
