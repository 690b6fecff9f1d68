package io.quiesce.core.command;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One argument of a command in a shell line.
 *
 * @param text without its quotes; placeholders and variables stand as written
 * @param values the names of the placeholders whose values may end up in it
 */
record ShellArgument(String text, Set<String> values) {

    /** One argument that holds all of these, as {@code eval} and {@code ssh} join them. */
    static ShellArgument joined(Collection<ShellArgument> arguments) {
        Set<String> values = new TreeSet<>();
        arguments.forEach(argument -> values.addAll(argument.values()));
        return new ShellArgument(arguments.stream().map(ShellArgument::text).collect(Collectors.joining(" ")), values);
    }

    /** The name of the program, if this is the first word of a command. */
    String program() {
        return text.substring(text.lastIndexOf('/') + 1);
    }

    boolean beginsWithValue() {
        return !values.isEmpty() && (text.startsWith("{{") || text.startsWith("$"));
    }
}
