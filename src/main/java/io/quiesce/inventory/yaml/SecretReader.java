package io.quiesce.inventory.yaml;

import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretCommand;
import io.quiesce.inventory.SecretSource.SecretFile;
import io.quiesce.inventory.SecretSource.SecretVariable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;

/** Reads where a secret is. Fetches nothing, and shows no value in a fault: it may be the secret, pasted by mistake. */
final class SecretReader {

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,63}");
    private static final String ONE_SOURCE = "a map with one of file, env and command";
    private static final String NOT_SHOWN = "another value";

    private SecretReader() {}

    /** Returns the other keys of a map, followed by {@code KEY-file}, {@code KEY-env} and {@code KEY-command}. */
    static String[] withKeys(String key, String... others) {
        return Stream.concat(Stream.of(others), keys(key + "-").stream()).toArray(String[]::new);
    }

    /** Reads one of {@code KEY-file}, {@code KEY-env} and {@code KEY-command}; empty if none is given. */
    static Optional<SecretSource> optional(Fields fields, String key, Grammar grammar) {
        return source(fields, key + "-", grammar);
    }

    static Optional<SecretSource> required(Fields fields, String key, Grammar grammar) {
        requireOne(fields, key + "-", "no " + key);
        return optional(fields, key, grammar);
    }

    /** Reads the {@code secrets} of a cluster. The names are in upper case, as in the variables that carry them. */
    static Map<String, SecretSource> readClusterSecrets(Fields cluster, Grammar grammar) {
        Map<String, SecretSource> secrets = new TreeMap<>();
        cluster.get("secrets")
                .filter(SecretReader::requireMap)
                .map(at -> at.entries(ONE_SOURCE))
                .orElse(Map.of())
                .forEach((name, at) -> {
                    String upper = name.toUpperCase(Locale.ROOT);
                    if (!NAME.matcher(name).matches()) {
                        at.reportFault(
                                "the name " + YamlValue.quoted(name),
                                "at most 64 letters, digits and '_', beginning with a letter");
                    } else if (secrets.containsKey(upper)) {
                        at.reportFault("the name " + YamlValue.quoted(name), "names that differ in more than case");
                    } else if (requireMap(at)) {
                        Fields fields = at.fields(keys("").toArray(String[]::new));
                        requireOne(fields, "", "no source");
                        source(fields, "", grammar).ifPresent(source -> secrets.put(upper, source));
                    }
                });
        return secrets;
    }

    private static boolean requireMap(YamlValue at) {
        boolean isMap = at.node() instanceof MappingNode;
        if (!isMap) {
            at.reportFault(NOT_SHOWN, "for each secret " + ONE_SOURCE + ", never the secret itself");
        }
        return isMap;
    }

    private static void requireOne(Fields fields, String prefix, String lack) {
        if (given(fields, prefix).isEmpty()) {
            fields.owner().reportFault(lack, oneOf(prefix));
        }
    }

    private static Optional<SecretSource> source(Fields fields, String prefix, Grammar grammar) {
        List<String> given = given(fields, prefix);
        if (given.size() > 1) {
            fields.owner().reportFault(String.join(" and ", given), oneOf(prefix));
        }
        Optional<SecretSource> file = fields.get(prefix + "file")
                .flatMap(at -> checked(at, at.scalar().flatMap(grammar::path), "a path"))
                .map(SecretFile::new);
        Optional<SecretSource> variable = fields.get(prefix + "env")
                .flatMap(at -> checked(
                        at, at.scalar().filter(VARIABLE.asMatchPredicate()), "the name of an environment variable"))
                .map(SecretVariable::new);
        Optional<SecretSource> command = fields.get(prefix + "command")
                .flatMap(at -> checked(at, at.scalar(), "a command line, as one string"))
                .map(line -> new SecretCommand(line, grammar.folder()));
        return file.or(() -> variable).or(() -> command);
    }

    private static <T> Optional<T> checked(YamlValue at, Optional<T> value, String expected) {
        if (value.isEmpty()) {
            at.reportFault(NOT_SHOWN, expected);
        }
        return value;
    }

    private static List<String> given(Fields fields, String prefix) {
        return keys(prefix).stream().filter(key -> fields.get(key).isPresent()).toList();
    }

    private static List<String> keys(String prefix) {
        return List.of(prefix + "file", prefix + "env", prefix + "command");
    }

    private static String oneOf(String prefix) {
        return "one of %1$sfile, %1$senv and %1$scommand".formatted(prefix);
    }
}
