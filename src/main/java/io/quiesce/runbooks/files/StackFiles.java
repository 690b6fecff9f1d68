package io.quiesce.runbooks.files;

import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptNames;
import io.quiesce.core.facts.WarningKinds;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.inventory.yaml.StackFile.Preflight;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentLruCache;

/**
 * The files of a stack that Quiesce uses although no diagram names them: {@code may-stop}, with any extension,
 * {@code stack.yml}, and the pre-flight checks that it lists. They lie in {@code scripts/<stack>/}, and are deployed
 * with each runbook of that stack.
 *
 * @param shipped the fallback for a deployment that predates these files
 */
public record StackFiles(ScriptFiles deployed, ScriptFiles shipped) {

    private static final Pattern MAY_STOP = Pattern.compile("may-stop(\\.\\w+)?");
    private static final String DESCRIPTION = "stack.yml";
    private static final Pattern PROCESS_ID =
            Pattern.compile("process\\b[^<>]{0,1000}?\\sid=[\"']([a-z][a-z0-9-]{0,254})");

    /**
     * Cached, because it is read for each diagram of a deployment, and each stack that the diagram's id could match.
     */
    private static final ConcurrentLruCache<String, StackFile> PARSED = new ConcurrentLruCache<>(8, StackFiles::parse);

    /**
     * Returns the script that says whether a cluster of this stack can spare nodes.
     *
     * @throws UnusableScriptException if there is one that cannot be run, or there are several
     */
    public Optional<Script> mayStop(String stack) {
        return mayStopIn(deployed, stack).or(() -> mayStopIn(shipped, stack));
    }

    /** Returns the text of the stack's {@code stack.yml}. */
    public Optional<String> description(String stack) {
        String name = folderOf(stack) + DESCRIPTION;
        return deployed.textOf(name).or(() -> shipped.textOf(name));
    }

    /** Returns the stack's pre-flight checks. A deployment never gets those of a later release. */
    public List<Preflight> preflight(String stack) {
        return preflightIn(deployed, stack);
    }

    private static List<Preflight> preflightIn(ScriptFiles files, String stack) {
        return fileIn(files, stack).preflight();
    }

    /** Returns what the deployed {@code stack.yml} says, or else the shipped one. */
    public StackFile file(String stack) {
        return description(stack).map(PARSED::get).orElse(StackFile.EMPTY);
    }

    public WarningKinds warningKinds(String stack) {
        StackFile own = file(stack);
        return new WarningKinds(
                Set.copyOf(own.tolerated()), Set.copyOf(own.passing().orElse(List.of())), own.dataChecks());
    }

    /** The shipped scripts need their list also beside a copy of an earlier {@code stack.yml}, which has none. */
    public List<String> passingForScripts(String stack) {
        return file(stack).passing().or(() -> fileIn(shipped, stack).passing()).orElse(List.of());
    }

    private static StackFile fileIn(ScriptFiles files, String stack) {
        return files.textOf(folderOf(stack) + DESCRIPTION).map(PARSED::get).orElse(StackFile.EMPTY);
    }

    /** An invalid description says nothing. The rules of deployment report it. */
    public static StackFile parse(String description) {
        try {
            return StackFile.read(description);
        } catch (IllegalArgumentException invalid) {
            return StackFile.EMPTY;
        }
    }

    /** Whether a script of this name is one of the files of a stack. */
    public static boolean isStackFile(String name) {
        String file = name.substring(name.lastIndexOf('/') + 1);
        return file.equals(DESCRIPTION) || MAY_STOP.matcher(file).matches();
    }

    private static Optional<Script> mayStopIn(ScriptFiles files, String stack) {
        List<String> names = files.namesIn(folderOf(stack), MAY_STOP.asMatchPredicate());
        if (names.size() > 1) {
            throw new UnusableScriptException(
                    "The stack %s has the scripts %s, expected one.".formatted(stack, String.join(" and ", names)),
                    "Remove all but one, and deploy again.");
        }
        return names.stream().findFirst().map(files::require);
    }

    /** Returns the available stack files of each stack whose name is a prefix of a process id in the diagram. */
    static Stream<String> neededBy(String diagram, ScriptFiles files) {
        return stacksOf(diagram)
                .flatMap(stack -> Stream.concat(
                        files
                                .namesIn(
                                        folderOf(stack),
                                        MAY_STOP.asMatchPredicate().or(DESCRIPTION::equals))
                                .stream(),
                        preflightIn(files, stack).stream().map(check -> folderOf(stack) + check.script())));
    }

    /** Returns each name of a stack that could begin the id of one of the diagram's processes. */
    public static Stream<String> stacksOf(String diagram) {
        return PROCESS_ID.matcher(diagram).results().flatMap(id -> possibleStacks(id.group(1)));
    }

    /** Returns each prefix that ends before a hyphen, because the name of a stack may contain hyphens itself. */
    private static Stream<String> possibleStacks(String process) {
        return IntStream.range(1, process.length())
                .filter(end -> process.charAt(end) == '-')
                .mapToObj(end -> process.substring(0, end));
    }

    public static String folderOf(String stack) {
        return ScriptNames.FOLDER + stack + "/";
    }
}
