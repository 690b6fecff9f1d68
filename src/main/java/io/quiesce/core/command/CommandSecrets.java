package io.quiesce.core.command;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets that travel with a command. A command names a secret by using its variable.
 *
 * <p>They travel as the first line of standard input, which sudo passes on. The shell reads that line with a built-in
 * command, so no value stands in a process's arguments or in a file.
 *
 * <p>The output of a change may be collected by an engine that has not fetched the same values, and so cannot mask them.
 * Therefore the node keeps a short tag of each value with the change, and the engine checks these tags.
 *
 * @param values by name, without {@link #PREFIX}
 * @param tags a tag for each value; hexadecimal digits
 * @param maskable the tags of all values that this engine can mask
 * @param missing why a secret cannot be fetched. A change is then not started, but one that has started is still
 *     followed
 */
public record CommandSecrets(
        Map<String, String> values, Set<String> tags, Set<String> maskable, Optional<String> missing) {

    public static final CommandSecrets NONE = new CommandSecrets(Map.of(), Set.of(), Set.of(), Optional.empty());

    public static final String PREFIX = "QUIESCE_SECRET_";

    private static final Pattern VARIABLE = Pattern.compile(PREFIX + "([A-Za-z][A-Za-z0-9_]*)");

    // Exit code 126 means that the command did not run. The shell's read fails unless the whole line has arrived.
    private static final String RECEIVE = "quiesce_nl=$(printf '\\nx'); quiesce_nl=${quiesce_nl%x};"
            + " IFS= read -r quiesce_secrets || exit 126; eval \"$quiesce_secrets\"; unset quiesce_secrets quiesce_nl; ";

    public CommandSecrets {
        values = Map.copyOf(values);
        tags = Set.copyOf(tags);
        maskable = Set.copyOf(maskable);
    }

    /** Returns the names of the secrets whose variables stand in a line, or in the script that it calls. */
    public static SortedSet<String> namesIn(String line, Optional<Script> script) {
        return Stream.concat(Stream.of(line), script.stream().flatMap(one -> one.files().values().stream()))
                .flatMap(text -> VARIABLE.matcher(text).results())
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The shell code that reads {@link #inputLine} and exports its values; empty if there are none. */
    public String receiver() {
        return values.isEmpty() ? "" : RECEIVE;
    }

    /** What precedes the command's own standard input; empty if there are no values. */
    public String inputLine() {
        StringBuilder line = new StringBuilder();
        new TreeMap<>(values)
                .forEach((name, value) -> line.append("export %s%s=%s; "
                        .formatted(PREFIX, name, CommandLine.quote(value).replace("\n", "'\"$quiesce_nl\"'"))));
        return values.isEmpty() ? "" : line + "\n";
    }

    /** Without the values. */
    @Override
    public String toString() {
        return new TreeSet<>(values.keySet()).toString();
    }
}
