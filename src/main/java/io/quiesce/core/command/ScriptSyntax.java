package io.quiesce.core.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Has shell and Python scripts parsed by their interpreter, which runs nothing of them. Pure. */
@Sends(value = "sh -n, bash -O extglob -n", source = "POSIX; bash 5.2, bash(1)", seen = "5.2")
@Sends(value = "python3 -c 'compile(…)'", source = "Python 3.11, built-in functions", seen = "3.11")
public final class ScriptSyntax {

    /** Reads its input as shell code. */
    public static final String LINE = "eval \"$(cat)\" # parses scripts";

    private static final int MAX_MESSAGE = 300;

    private static final String COMPILE = """
            import sys
            try: compile(getattr(sys.stdin, "buffer", sys.stdin).read(), "script", "exec")
            except SyntaxError as error: print("line %s: %s" % (error.lineno, error.msg)); sys.exit(2)""";

    // Each of them exits with 2 for a syntax error. A missing interpreter is reported elsewhere.
    private static final String PARSE = """
            parse() {
              name=$1; text=$2; shift 2
              said=$(printf %s "$text" | "$@" 2>&1)
              [ $? != 2 ] || { printf '%s ' "$name"; printf '%s\\n' "$said" | grep -v ': warning: ' | head -n 1; }
            }
            """;

    private ScriptSyntax() {}

    /** A file with the program that would run it. */
    public record Source(String name, String text, String interpreter) {

        private String program() {
            return interpreter.replaceFirst(".*/", "");
        }

        private boolean isPython() {
            return program().matches("python[0-9.]*");
        }

        /** Takes the usual program of its kind, since a path in a script is no program for this machine to run. */
        public Source forThisMachine() {
            return new Source(name, text, isPython() && !program().startsWith("python2") ? "python3" : program());
        }

        private Optional<List<String>> parser() {
            if (isPython()) {
                return Optional.of(List.of(interpreter, "-c", COMPILE));
            }
            return switch (program()) {
                case "sh", "dash" -> Optional.of(List.of(interpreter, "-n"));
                // a script may turn these patterns on as it runs
                case "bash" -> Optional.of(List.of(interpreter, "-O", "extglob", "-n"));
                default -> Optional.empty();
            };
        }
    }

    /** Returns a script, and those of the files that it uses that its own interpreter will read. */
    public static Stream<Source> sourcesOf(Script script) {
        Source main = new Source(script.name(), "", script.interpreter().getFirst());
        return script.files().entrySet().stream()
                .filter(file -> file.getKey().equals(script.name())
                        || (file.getKey().endsWith(main.isPython() ? ".py" : ".sh")
                                && (main.isPython() || !file.getValue().startsWith("#!"))))
                .map(file -> new Source(file.getKey(), file.getValue(), main.interpreter()))
                .filter(source -> source.parser().isPresent());
    }

    /** The input is in braces, so that the shell runs none of it if it arrives truncated. */
    public static Command command(Collection<Source> sources) {
        StringBuilder input = new StringBuilder("{\n" + PARSE);
        for (Source source : sources) {
            List<String> words = new ArrayList<>(List.of(source.name(), source.text()));
            words.addAll(source.parser().orElseThrow());
            input.append(CommandLine.build("parse", words)).append('\n');
        }
        return Command.readOnly("script-syntax", LINE, Duration.ofMinutes(1))
                .withInput(input.append("}\n").toString())
                .describedAs("Check the syntax of the scripts");
    }

    /** Returns the interpreter's message for each file that has an error. */
    public static Map<String, String> errors(String output) {
        Map<String, String> errors = new TreeMap<>();
        output.lines()
                .map(line -> line.split(" ", 2))
                .filter(parts -> parts.length == 2 && parts[0].startsWith(ScriptNames.FOLDER))
                .forEach(parts ->
                        errors.put(parts[0], parts[1].substring(0, Math.min(parts[1].length(), MAX_MESSAGE))));
        return errors;
    }
}
