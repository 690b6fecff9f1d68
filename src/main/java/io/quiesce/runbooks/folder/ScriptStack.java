package io.quiesce.runbooks.folder;

import io.quiesce.core.command.ScriptNames;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Names;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.runbooks.files.ScriptText;
import io.quiesce.runbooks.files.StackFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * A stack whose runbooks are made from the diagrams in {@code processes/stack} and its own scripts. Pure.
 *
 * @param scripts the file of each script that it has, such as {@code scripts/etcd/drain.sh} for {@code drain}
 * @param rollingRestart false if {@code stop} and {@code start} are only for a shutdown
 * @param faults why it yields no runbooks; empty if it does
 */
public record ScriptStack(
        String name, String title, Map<String, String> scripts, boolean rollingRestart, List<String> faults) {

    public static final String DESCRIPTION = "stack.yml";

    private static final List<String> REQUIRED = List.of("status", "may-stop", "drain", "return", "healthy");
    private static final List<String> OPTIONAL = List.of("last", "first", "drained", "close", "open", "stop", "start");
    private static final List<String> KNOWN =
            Stream.concat(REQUIRED.stream(), OPTIONAL.stream()).toList();
    private static final Pattern DESCRIBED = Pattern.compile(ScriptNames.FOLDER + "([^/]+)/stack\\.yml");

    /** Each deployment asks about the same shipped scripts. The answer is kept while memory allows. */
    private static final Map<Map<String, String>, List<ScriptStack>> SHIPPED = new ConcurrentReferenceHashMap<>();

    public ScriptStack {
        scripts = Map.copyOf(scripts);
        faults = List.copyOf(faults);
    }

    /**
     * Finds the folders with a {@code stack.yml}. Skips a folder that has no {@code drain} script if its stack has
     * diagrams of its own: there, the file is only a description.
     *
     * @param files the text of each script, by the name that commands use
     */
    public static List<ScriptStack> among(Map<String, String> files, Collection<String> diagrams) {
        return files.keySet().stream()
                .map(DESCRIBED::matcher)
                .filter(Matcher::matches)
                .map(described -> read(described.group(1), files, diagrams))
                .filter(stack ->
                        stack.scripts.containsKey("drain") || diagrams.stream().noneMatch(stack::isDrawnIn))
                .sorted(Comparator.comparing(ScriptStack::name))
                .toList();
    }

    /**
     * Returns the shipped scripts that these diagrams may use. A script stack is included only if one of the diagrams
     * was generated from it, because a user's unrelated stack may have the same name.
     */
    public static Map<String, String> scriptsFor(Collection<String> diagrams, Map<String, String> shipped) {
        Map<String, String> scripts = new TreeMap<>(shipped);
        SHIPPED.computeIfAbsent(new TreeMap<>(shipped), files -> among(files, List.of())).stream()
                .filter(stack -> stack.faults.isEmpty() && diagrams.stream().noneMatch(stack::hasMade))
                .forEach(stack -> scripts.keySet().removeIf(file -> file.startsWith(stack.folder())));
        return scripts;
    }

    private static ScriptStack read(String name, Map<String, String> all, Collection<String> diagrams) {
        String folder = ScriptNames.FOLDER + name + "/";
        Map<String, String> scripts = new TreeMap<>();
        List<String> faults = new ArrayList<>();
        List<String> files = all.keySet().stream()
                .filter(file -> file.startsWith(folder) && file.indexOf('/', folder.length()) < 0)
                .sorted()
                .toList();
        Optional<StackFile> description = description(all.getOrDefault(folder + DESCRIPTION, ""), faults);
        Set<String> used = new HashSet<>();
        description.ifPresent(file -> file.preflight().forEach(check -> used.add(folder + check.script())));
        files.forEach(
                file -> new ScriptText(all.getOrDefault(file, "")).uses().forEach(other -> used.add(folder + other)));
        for (String file : files) {
            String word = file.substring(folder.length()).replaceFirst("\\.\\w+$", "");
            if (KNOWN.contains(word)) {
                Optional.ofNullable(scripts.put(word, file))
                        .ifPresent(other -> faults.add("It has both %s and %s, expected one.".formatted(other, file)));
            } else if (!used.contains(file) && !file.endsWith("/" + DESCRIPTION)) {
                Names.nearest(word, KNOWN)
                        .filter(meant -> diagrams.stream().noneMatch(diagram -> diagram.contains(file)))
                        .ifPresent(
                                meant -> faults.add("Nothing would run %s. Did you mean %s?".formatted(file, meant)));
            }
        }
        faults.addAll(missing(scripts.keySet()));
        if (!Stack.isWord(name)) {
            faults.add("The name of its folder is '%s', expected %s.".formatted(name, Stack.EXPECTED));
        }
        StackFile file = description.orElse(StackFile.EMPTY);
        return new ScriptStack(name, file.title().orElse(name), scripts, file.rollingRestart(), faults);
    }

    private static List<String> missing(Set<String> present) {
        List<String> faults = new ArrayList<>();
        REQUIRED.stream()
                .filter(script -> !present.contains(script))
                .forEach(script -> faults.add(
                        "The script %s is missing. A stack needs %s.".formatted(script, Naming.all(REQUIRED))));
        if (present.contains("close") != present.contains("open")) {
            faults.add("It has only one of the scripts close and open, expected both or neither.");
        }
        if (present.contains("first") && !present.contains("start")) {
            faults.add("It has the script first, but no script start that could go first.");
        }
        return faults;
    }

    private static Optional<StackFile> description(String text, List<String> faults) {
        try {
            return Optional.of(StackFile.read(text));
        } catch (IllegalArgumentException invalid) {
            faults.add("Its %s is invalid: %s.".formatted(DESCRIPTION, invalid.getMessage()));
            return Optional.empty();
        }
    }

    public String folder() {
        return ScriptNames.FOLDER + name + "/";
    }

    /** Whether the diagram was made from this stack's scripts. An edited copy still says so. */
    public boolean hasMade(String diagram) {
        return diagram.contains("name=\"fromScripts\" value=\"%s\"".formatted(name));
    }

    /** Whether the diagram has a process of this stack's name, and was not made from its scripts. */
    public boolean isDrawnIn(String diagram) {
        return StackFiles.stacksOf(diagram).anyMatch(name::equals) && !hasMade(diagram);
    }

    /** Whether it has the scripts for this diagram or form of {@code processes/stack}. */
    boolean offers(String template) {
        boolean stopsAndStarts = scripts.containsKey("stop") && scripts.containsKey("start");
        if (template.matches("STACK-(rolling|service)-restart.*")) {
            return stopsAndStarts && rollingRestart;
        }
        return template.startsWith("STACK-shutdown")
                ? stopsAndStarts || scripts.containsKey("close")
                : template.startsWith("STACK-");
    }

    /** Returns its diagrams by file name; none if it has faults. */
    public Map<String, String> diagrams() {
        return StackTemplates.diagrams(this);
    }

    public Map<String, String> forms() {
        return StackTemplates.forms(this);
    }

    public Optional<FolderRefusal> refusal(Path place) {
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new FolderRefusal("The stack %s in %s is not deployed".formatted(folder(), place), faults));
    }
}
