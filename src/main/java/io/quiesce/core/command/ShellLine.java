package io.quiesce.core.command;

import io.quiesce.core.command.ShellParser.Statement;
import io.quiesce.core.command.ShellParser.Word;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a shell line runs, as far as its text shows it: its commands, also those behind wrappers and inner shells, and
 * the places where the value of a placeholder would be run as code. Pure.
 *
 * <p>Values are followed through variables, positional parameters, pipes, substitutions and files that the line writes.
 * What a script on the host does with its arguments cannot be seen here.
 */
public final class ShellLine {

    private static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z_]\\w*)\\+?=.*", Pattern.DOTALL);

    /** Variables that tell a shell, the loader or a common program what to run. */
    private static final Pattern CODE_VARIABLE = Pattern.compile(
            "PATH|ENV|BASH_ENV|SHELL|PS4|LD_\\w+|PYTHONPATH|PERL5OPT|\\w*(PAGER|EDITOR|_COMMAND|_RSH|_ASKPASS)");

    /** Stands for all positional parameters, since {@code shift} renumbers them. */
    private static final String PARAMETERS = "@";

    /** The line is analysed repeatedly, because a loop or function may read a variable that is assigned further on. */
    private static final int PASSES = 3;

    /** Following a command takes about as long as parsing this many characters, besides its words. */
    private static final int EFFORT_PER_COMMAND = 4;

    /** Which values would be run as code in a place. */
    enum Risk {
        ANY_VALUE,
        OPTION,
        NON_NUMBER
    }

    /** @param program the program that would run the value; empty if the value names the program itself */
    record CodeUse(String placeholder, String program, Risk risk) {}

    private final Set<List<String>> commands = new LinkedHashSet<>();
    private final Set<CodeUse> codeUses = new LinkedHashSet<>();
    private final Map<String, Set<String>> files = new HashMap<>();
    private final Set<String> functions = new HashSet<>();
    private String lastProgram = "";
    private long effort;

    private ShellLine() {}

    /**
     * Reads a line as it is written in a diagram.
     *
     * @throws IllegalArgumentException if the line is nested too deeply
     */
    public static ShellLine of(String line) {
        ShellLine read = new ShellLine();
        read.follow(line);
        return read;
    }

    /**
     * Measures the work of reading a line, by the characters parsed and the commands followed. That can be many
     * times its length, because each wrapper and inner shell reads the rest again.
     */
    public static long effort(String line) {
        ShellLine read = new ShellLine();
        try {
            read.follow(line);
        } catch (IllegalArgumentException tooDeep) {
            // the work up to the refusal counts
        }
        return read.effort;
    }

    private void follow(String line) {
        List<Statement> statements = parse(line);
        Map<String, Set<String>> variables = new HashMap<>();
        for (int pass = 0; pass < PASSES; pass++) {
            new Shell(variables, 0).run(statements, Set.of());
            if (variables.isEmpty() && files.isEmpty() && functions.isEmpty()) {
                return; // nothing is stored, so another pass would find the same
            }
        }
    }

    private List<Statement> parse(String text) {
        effort += text.length();
        return ShellParser.parse(text);
    }

    /** Returns each command as the name of its program and its arguments. A wrapper precedes what it runs. */
    public List<List<String>> commands() {
        return List.copyOf(commands);
    }

    /** Returns the program that stands last, whose exit code is the line's if all goes well. */
    public String lastProgram() {
        return lastProgram;
    }

    List<CodeUse> codeUses() {
        return List.copyOf(codeUses);
    }

    private void use(Collection<String> values, String program, Risk risk) {
        values.forEach(name -> codeUses.add(new CodeUse(name, program, risk)));
    }

    private static void add(Map<String, Set<String>> to, String name, Set<String> values) {
        to.computeIfAbsent(name, absent -> new TreeSet<>()).addAll(values);
    }

    /** One shell and the values in its variables. */
    private final class Shell {

        private final Map<String, Set<String>> variables;
        private final int depth;

        Shell(Map<String, Set<String>> variables, int depth) {
            ShellParser.checkDepth(depth);
            this.variables = variables;
            this.depth = depth;
        }

        /** Returns the values that the statements may print. */
        Set<String> run(List<Statement> statements, Set<String> input) {
            Set<String> printed = new TreeSet<>();
            Set<String> last = Set.of();
            for (Statement statement : statements) {
                last = run(statement, statement.isPiped() ? last : input);
                printed.addAll(last);
            }
            return printed;
        }

        private Set<String> run(Statement statement, Set<String> piped) {
            Set<String> input = new TreeSet<>(piped);
            arguments(statement.inputs(), piped).forEach(file -> input.addAll(valuesIn(file)));
            List<ShellArgument> words = arguments(statement.words(), piped);
            command(words, input);
            Set<String> printed = new TreeSet<>(input);
            words.forEach(word -> printed.addAll(valuesIn(word)));
            printed.addAll(run(statement.body(), input));
            arguments(statement.outputs(), printed).stream()
                    .filter(file -> !file.text().matches("[0-9-]|/dev/null"))
                    .forEach(file -> add(files, file.program(), printed));
            return printed;
        }

        /** The values in an argument, and in the file that it may name. */
        private Set<String> valuesIn(ShellArgument argument) {
            Set<String> values = new TreeSet<>(argument.values());
            values.addAll(files.getOrDefault(argument.program(), Set.of()));
            return values;
        }

        private List<ShellArgument> arguments(List<Word> words, Set<String> input) {
            List<ShellArgument> arguments = new ArrayList<>();
            for (Word word : words) {
                Set<String> values = new TreeSet<>(word.placeholders());
                word.variables().forEach(name -> values.addAll(variable(name)));
                word.arithmetic().forEach(name -> use(variable(name), "$((…))", Risk.NON_NUMBER));
                values.addAll(run(word.substitutions(), input));
                arguments.add(new ShellArgument(word.text(), values));
            }
            return arguments;
        }

        private Set<String> variable(String name) {
            return variables.getOrDefault(name.matches("[0-9*]") ? PARAMETERS : name, Set.of());
        }

        private void command(List<ShellArgument> words, Set<String> input) {
            effort += EFFORT_PER_COMMAND + words.size();
            int first = 0;
            while (first < words.size() && assign(words.get(first))) {
                first++;
            }
            List<ShellArgument> command = words.subList(first, words.size());
            if (command.isEmpty()) {
                return;
            }
            ShellArgument name = command.get(0);
            List<ShellArgument> arguments = command.subList(1, command.size());
            List<String> texts = new ArrayList<>(List.of(name.program()));
            arguments.forEach(argument -> texts.add(argument.text()));
            commands.add(texts);
            lastProgram = name.program();
            use(name.text().contains("/") ? valuesIn(name) : name.values(), "", Risk.ANY_VALUE);
            store(name.program(), arguments, input);
            Launchers.follow(command, input, new Launch(name.program(), input));
        }

        private boolean assign(ShellArgument word) {
            Matcher assignment = ASSIGNMENT.matcher(word.text());
            if (!assignment.matches()) {
                return false;
            }
            add(variables, assignment.group(1), word.values());
            if (CODE_VARIABLE.matcher(assignment.group(1)).matches()) {
                use(word.values(), "$" + assignment.group(1), Risk.ANY_VALUE);
            }
            return true;
        }

        /** Follows the commands that put values into variables or files, or compute with them. */
        private void store(String program, List<ShellArgument> arguments, Set<String> input) {
            ShellArgument all = ShellArgument.joined(arguments);
            String first = arguments.isEmpty() ? "" : arguments.get(0).text();
            switch (functions.contains(program) ? "set" : program) {
                case "export", "local", "readonly", "declare", "typeset" -> arguments.forEach(this::assign);
                case "set" -> add(variables, PARAMETERS, all.values());
                case "for" -> add(variables, first, all.values());
                case "function" -> functions.add(first);
                case "read" -> arguments.forEach(name -> add(variables, name.text(), input));
                case "tee" -> arguments.forEach(file -> add(files, file.program(), input));
                case "let", "[[" -> {
                    if (program.equals("let") || all.text().matches("(?s).* -(eq|ne|lt|le|gt|ge) .*")) {
                        use(all.values(), program, Risk.NON_NUMBER);
                    }
                }
                default -> {}
            }
        }

        private final class Launch implements Launchers.Listener {

            private final String program;
            private final Set<String> input;

            Launch(String program, Set<String> input) {
                this.program = program;
                this.input = input;
            }

            @Override
            public void command(List<ShellArgument> command) {
                new Shell(variables, depth + 1).command(command, input);
            }

            @Override
            public void script(ShellArgument script, List<ShellArgument> parameters) {
                use(script.values(), program, Risk.ANY_VALUE);
                Map<String, Set<String>> inner = new HashMap<>(variables);
                if (!program.equals("eval")) {
                    inner.put(PARAMETERS, ShellArgument.joined(parameters).values());
                }
                new Shell(inner, depth + 1).run(parse(script.text()), input);
            }

            @Override
            public void code(List<ShellArgument> arguments) {
                arguments.forEach(argument -> use(valuesIn(argument), program, Risk.ANY_VALUE));
            }

            @Override
            public void options(List<ShellArgument> arguments) {
                arguments.stream()
                        .filter(ShellArgument::beginsWithValue)
                        .forEach(argument -> use(argument.values(), program, Risk.OPTION));
            }

            @Override
            public void runsInput() {
                use(input, program, Risk.ANY_VALUE);
            }
        }
    }
}
