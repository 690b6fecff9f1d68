package io.quiesce.app.start;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/** The server's arguments. Unknown ones are refused, since ignoring a typo could start the lab by mistake. */
record ServerArguments(List<String> forSpring) {

    private static final Set<String> SWITCHES = Set.of("--quiesce.reset-admin", "--quiesce.lab-database");
    private static final String INVENTORY = "--inventory";

    /** @throws CliException if an argument is not an option */
    static ServerArguments of(String... args) {
        List<String> options = new ArrayList<>();
        for (int i = 0; i < args.length; i++) {
            String argument = args[i];
            if (argument.equals(INVENTORY) && i + 1 < args.length && !args[i + 1].startsWith("-")) {
                options.add(inventory(args[++i]));
            } else if (nameOf(argument).equals(INVENTORY)) {
                options.add(inventory(argument.substring(Math.min(argument.length(), INVENTORY.length() + 1))));
            } else if (argument.matches("(?s)--[^=].*")) {
                // Spring would read a bare switch as an empty string, not as true
                options.add(SWITCHES.contains(argument) ? argument + "=true" : argument);
            } else if (!argument.isEmpty()) {
                throw refusal(notAnOption(args, i));
            }
        }
        return new ServerArguments(List.copyOf(options));
    }

    private static String inventory(String file) {
        if (file.isBlank()) {
            throw refusal("The option --inventory needs a file: --inventory=FILE.");
        }
        return "--quiesce.inventory=" + file;
    }

    private static String notAnOption(String[] args, int index) {
        String word = nameOf(args[index]);
        String previous = index == 0 ? "" : args[index - 1];
        Set<String> commands = Commands.names();
        if (word.startsWith("-")) {
            return unknownOption(word, word.replaceFirst("^-+D?", ""));
        }
        Optional<String> later = Stream.of(args).filter(commands::contains).findFirst();
        if (later.isPresent() && args[0].startsWith("-")) {
            return "The command comes first: quiesce %s [OPTIONS].".formatted(later.get());
        }
        if (previous.startsWith("--") && !previous.contains("=")) {
            return SettingNames.isKnown(previous.substring(2))
                    ? "Join the option and its value: %s=VALUE.".formatted(previous)
                    : unknownOption(previous, previous.substring(2));
        }
        if (word.matches(".*\\.ya?ml")) {
            return "Unknown command %s. Did you mean --inventory=%s?".formatted(word, word);
        }
        return "Unknown command " + word + "."
                + Spelling.nearest(word, commands)
                        .or(() -> optionMeantBy(word))
                        .map(meant -> " Did you mean " + meant + "?")
                        .orElse(" The commands are " + String.join(", ", commands) + ".");
    }

    /**
     * Refuses an option that is neither a setting nor used as a placeholder, such as {@code ${port}}, in the user's
     * configuration.
     */
    void requireKnown(ConfigurableEnvironment environment) {
        for (String option : forSpring) {
            String name = nameOf(option).substring(2);
            if (!SettingNames.isKnown(name) && !isPlaceholder(name, environment)) {
                throw refusal(unknownOption(nameOf(option), name));
            }
        }
    }

    private static boolean isPlaceholder(String name, ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream()
                .flatMap(source -> source instanceof EnumerablePropertySource<?> listed
                        ? Stream.of(listed.getPropertyNames()).map(key -> String.valueOf(listed.getProperty(key)))
                        : Stream.<String>empty())
                .anyMatch(value -> value.contains("${" + name + "}") || value.contains("${" + name + ":"));
    }

    private static String unknownOption(String typed, String name) {
        return "Unknown option " + typed + "."
                + optionMeantBy(name)
                        .map(meant -> " Did you mean " + meant + "?")
                        .orElse("");
    }

    private static Optional<String> optionMeantBy(String name) {
        return Spelling.nearest(name, List.of("help", "version", "inventory"))
                .or(() -> SettingNames.meantBy(name))
                .map(meant -> "--" + meant);
    }

    /** Messages repeat only the name, since the value may be a password. */
    private static String nameOf(String argument) {
        return argument.split("=", 2)[0];
    }

    private static CliException refusal(String why) {
        return CliException.usage(why + "\nNothing was started. See 'quiesce --help'.");
    }
}
