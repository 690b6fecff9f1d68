package io.quiesce.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The arguments of a program, split into options and operands as getopt does it. Pure.
 *
 * @param exposed the operands that stand where the program still looks for options
 */
record ProgramOptions(List<Option> options, List<ShellArgument> operands, List<ShellArgument> exposed) {

    /** @param value the option's value, or the option itself if it takes none */
    record Option(String name, ShellArgument value) {}

    /**
     * @param withValue the options that take a value, separated by blanks, such as {@code -u --user}
     * @param optionsEndAt the number of the operand from which on nothing is an option, counted from 1
     */
    static ProgramOptions of(List<ShellArgument> arguments, String withValue, int optionsEndAt) {
        Set<String> valued = names(withValue);
        ProgramOptions parsed = new ProgramOptions(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        int next = 0;
        while (next < arguments.size() && parsed.operands.size() < optionsEndAt) {
            ShellArgument argument = arguments.get(next++);
            if (argument.text().equals("--")) {
                break;
            }
            if (!argument.text().startsWith("-")) {
                parsed.operands.add(argument);
                parsed.exposed.add(argument);
            } else if (parsed.addOptions(argument, valued) && next < arguments.size()) {
                Option last = parsed.options.remove(parsed.options.size() - 1);
                parsed.options.add(new Option(last.name(), arguments.get(next++)));
            }
        }
        parsed.operands.addAll(arguments.subList(next, arguments.size()));
        return parsed;
    }

    /** Returns whether the last of the options takes the next argument as its value. */
    private boolean addOptions(ShellArgument argument, Set<String> valued) {
        String text = argument.text();
        if (text.startsWith("--") || text.equals("-")) {
            int equals = text.indexOf('=');
            String name = equals < 0 ? text : text.substring(0, equals);
            options.add(new Option(name, new ShellArgument(text.substring(equals + 1), argument.values())));
            return equals < 0 && valued.contains(name);
        }
        for (int i = 1; i < text.length(); i++) {
            String name = "-" + text.charAt(i);
            options.add(new Option(name, new ShellArgument(text.substring(i + 1), argument.values())));
            if (valued.contains(name)) {
                return i == text.length() - 1;
            }
        }
        return false;
    }

    /** Returns the values of these options, which are separated by blanks. */
    List<ShellArgument> valuesOf(String names) {
        Set<String> wanted = names(names);
        return options.stream()
                .filter(option -> wanted.contains(option.name()))
                .map(Option::value)
                .toList();
    }

    boolean hasAny(String names) {
        return !valuesOf(names).isEmpty();
    }

    List<ShellArgument> operandsFrom(int index) {
        return operands.subList(Math.min(index, operands.size()), operands.size());
    }

    List<ShellArgument> firstOperand() {
        return operands.subList(0, Math.min(1, operands.size()));
    }

    private static Set<String> names(String names) {
        return Set.copyOf(List.of(names.split(" ")));
    }
}
