package io.quiesce.runbooks.files;

import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds scripts among the files of a deployment or a folder. Uploads lose their folders, so {@code scripts/db/stop.sh}
 * is also found as {@code db/stop.sh} or {@code stop.sh}. Thread-safe.
 */
public final class ScriptFiles {

    public static final ScriptFiles NONE = new ScriptFiles(Map.of());

    /** Where a deployment keeps the diagrams, and the folder of the scripts beside them. */
    public static final String PLACE = "processes/";

    private static final int MAX_NAME = 200;
    private static final String PART = "\\w[\\w.-]*+";
    private static final Pattern NAME = Pattern.compile(ScriptNames.FOLDER + PART + "(/" + PART + ")*+");

    /** The engine would parse a file with such a name. */
    private static final Pattern OF_ENGINE =
            Pattern.compile("(?i).*(bpmn|form|dmn|cmmn|(bpmn20|dmn11|cmmn1[01])\\.xml)");

    private final Map<String, FileText> files = new HashMap<>();
    private final Map<String, Optional<Script>> found = new ConcurrentHashMap<>();

    /** @param files by their names in the deployment; diagrams and forms are left out */
    public ScriptFiles(Map<String, FileText> files) {
        files.forEach((name, file) -> {
            if (FileKind.of(name, file.text()) == FileKind.OTHER) {
                this.files.put(name.replace('\\', '/'), file);
            }
        });
    }

    /** @param texts by the names that commands use */
    public static ScriptFiles of(Map<String, String> texts) {
        Map<String, FileText> files = new HashMap<>();
        texts.forEach((name, text) -> files.put(name, FileText.of(text)));
        return new ScriptFiles(files);
    }

    /** Returns these files, with those of {@code others} in place of any with the same name. */
    public ScriptFiles replacedBy(ScriptFiles others) {
        Map<String, FileText> all = new HashMap<>(files);
        all.putAll(others.files);
        return new ScriptFiles(all);
    }

    /** Returns the name under which a script was submitted; empty if it is not here. */
    public Optional<String> fileOf(String name) {
        if (name.length() > MAX_NAME) {
            return Optional.empty();
        }
        Stream<String> withFewerFolders = Stream.iterate(
                name, rest -> !rest.isEmpty(), rest -> rest.contains("/") ? rest.substring(rest.indexOf('/') + 1) : "");
        return Stream.concat(Stream.of(PLACE + name), withFewerFolders)
                .filter(files::containsKey)
                .findFirst();
    }

    /** Returns the names of the scripts here that may lie in a folder, such as {@code scripts/db/}. */
    List<String> namesIn(String folder, Predicate<String> isWanted) {
        return files.keySet().stream()
                .map(file -> file.substring(file.lastIndexOf('/') + 1))
                .filter(isWanted)
                .map(folder::concat)
                .filter(name -> fileOf(name).isPresent())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the name of a script in the folder of a submitted file. If that file came without its folder, the script
     * may be a shipped one that was added with its folder.
     */
    public String nameBeside(String submitted, String script) {
        String file = submitted.contains("/")
                ? beside(submitted, script)
                : files.keySet().stream()
                        .filter(name -> name.endsWith("/" + script))
                        .min(String::compareTo)
                        .orElse(script);
        return file.replaceFirst("^(%s)?(%s)?".formatted(PLACE, ScriptNames.FOLDER), ScriptNames.FOLDER);
    }

    Optional<String> textOf(String name) {
        return fileOf(name).map(files::get).map(FileText::text);
    }

    /** Whether a script of this name is here, with another text. */
    public boolean differs(String name, String text) {
        return fileOf(name)
                .map(files::get)
                .filter(file -> !new ScriptText(file.text()).text().equals(text))
                .isPresent();
    }

    /**
     * Returns the script that a line begins with. Returns empty if the script is not here: in a stored
     * deployment without it, such a line means a file on the node.
     */
    public Optional<Script> calledBy(String line) {
        return ScriptNames.calledBy(line)
                .flatMap(name -> found.computeIfAbsent(name, any -> {
                    try {
                        return Optional.of(require(name));
                    } catch (UnusableScriptException unusable) {
                        return Optional.empty();
                    }
                }));
    }

    /**
     * Returns a script with all files that it uses, directly or through others.
     *
     * @throws UnusableScriptException if a file is missing or cannot be used
     */
    public Script require(String name) {
        ScriptText script = text(name, "The script '%s'".formatted(name));
        if (script.text().isBlank()) {
            throw new UnusableScriptException(
                    "The script '%s' is empty.".formatted(name), "Save it, and deploy again.");
        }
        if (script.interpreter().isEmpty()) {
            throw new UnusableScriptException(
                    "The #! line of '%s' names no program.".formatted(name),
                    "Name the interpreter there, or remove the line to use sh.");
        }
        Map<String, String> texts = new LinkedHashMap<>(Map.of(name, script.text()));
        checkLimits(name, texts.values());
        Deque<String> open = new ArrayDeque<>(List.of(name));
        while (!open.isEmpty()) {
            String user = open.remove();
            for (String used : new ScriptText(texts.getOrDefault(user, "")).uses()) {
                String file = beside(user, used);
                if (!texts.containsKey(file)) {
                    texts.put(file, usedText(user, used));
                    checkLimits(name, texts.values());
                    open.add(file);
                }
            }
        }
        return new Script(name, script.sentence(), script.interpreter(), texts);
    }

    private String usedText(String user, String used) {
        if (!used.matches(PART)) {
            throw new UnusableScriptException(
                    "'%s' uses '%s', expected the name of a file in the same folder.".formatted(user, used),
                    "List only file names after 'uses:'.");
        }
        String file = beside(user, used);
        return text(file, "The file '%s', which '%s' uses,".formatted(file, user))
                .text();
    }

    private static String beside(String script, String file) {
        return script.substring(0, script.lastIndexOf('/') + 1) + file;
    }

    /** @param subject names the file at the start of a sentence */
    private ScriptText text(String name, String subject) {
        if (name.length() > MAX_NAME || !NAME.matcher(name).matches()) {
            throw new UnusableScriptException(
                    subject + " has no valid name.",
                    "Use up to %d letters, digits, '_', '.' and '-', with '/' between folders. Begin no part with '.' or '-'."
                            .formatted(MAX_NAME));
        }
        if (OF_ENGINE.matcher(name).matches()) {
            throw new UnusableScriptException(
                    subject + " is named like a diagram or a form.", "Give it an extension such as .sh or .py.");
        }
        FileText file = fileOf(name)
                .map(files::get)
                .orElseThrow(() -> new UnusableScriptException(
                        subject + " is not in the deployment.",
                        "Add the file, or correct its name. For a file on the node, write ./ before the name."));
        if (isTooLong(file)) {
            throw tooLarge(subject, Limit.SCRIPT_BYTES);
        }
        file.fault().ifPresent(fault -> {
            throw new UnusableScriptException(subject + " cannot be read. " + fault.problem(), fault.remedy());
        });

        ScriptText text = new ScriptText(file.text());
        // interpreters disagree on whether it ends a comment, so the approver could not tell what runs
        if (text.text().indexOf('\r') >= 0) {
            throw new UnusableScriptException(
                    subject + " has a carriage return inside a line.",
                    "Remove it, or write it as an escape such as \\r.");
        }
        return text;
    }

    private static void checkLimits(String name, Collection<String> texts) {
        long bytes = texts.stream()
                .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
                .sum();
        if (bytes > Limit.SCRIPT_BYTES.max() || texts.size() > Limit.SCRIPT_FILES.max()) {
            Limit limit = bytes > Limit.SCRIPT_BYTES.max() ? Limit.SCRIPT_BYTES : Limit.SCRIPT_FILES;
            throw tooLarge("The script '%s'".formatted(name), limit);
        }
    }

    private static boolean isTooLong(FileText file) {
        return file.text().length() > Limit.SCRIPT_BYTES.max();
    }

    private static UnusableScriptException tooLarge(String subject, Limit limit) {
        return new UnusableScriptException(
                "%s exceeds the limit of %s.".formatted(subject, limit.text()), LimitExceededException.REMEDY);
    }

    /** Whether a script of this name is here, with this very text. */
    public boolean has(String name, String text) {
        return fileOf(name).isPresent() && !differs(name, text);
    }

    /** Returns the names of the scripts that a diagram mentions, and of its {@link StackFiles}. */
    public Stream<String> runBy(String diagram) {
        return Stream.concat(ScriptNames.mentionedIn(diagram), StackFiles.neededBy(diagram, this));
    }

    /** Returns the names of the scripts here that the diagrams mention, of their {@link StackFiles}, and of the files that those use. */
    public Set<String> neededBy(Collection<String> diagrams) {
        Set<String> needed = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>();
        Consumer<String> need = name -> {
            if (needed.size() < Limit.FILES.max() && fileOf(name).isPresent() && needed.add(name)) {
                open.add(name);
            }
        };
        diagrams.stream().flatMap(this::runBy).forEach(need);
        while (!open.isEmpty()) {
            String name = open.remove();
            fileOf(name).map(files::get).filter(file -> !isTooLong(file)).stream()
                    .flatMap(file -> new ScriptText(file.text()).uses().stream())
                    .filter(used -> used.matches(PART))
                    .forEach(used -> need.accept(beside(name, used)));
        }
        return needed;
    }

    /**
     * Returns the files of {@code shipped} that the diagrams need and that are not here, by their names in a deployment.
     *
     * @param shipped the texts by the names that commands use
     */
    public Map<String, String> completion(Collection<String> diagrams, Map<String, String> shipped) {
        Map<String, String> lacking = new TreeMap<>(shipped);
        lacking.keySet().removeIf(name -> fileOf(name).isPresent());
        lacking.keySet().retainAll(replacedBy(of(lacking)).neededBy(diagrams));
        Map<String, String> resources = new TreeMap<>();
        lacking.forEach((name, text) -> resources.put(PLACE + name, text));
        return resources;
    }
}
