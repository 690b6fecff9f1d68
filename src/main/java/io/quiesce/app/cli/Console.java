package io.quiesce.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.core.basics.ContinuationLines;
import io.quiesce.core.basics.Json;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The streams and the environment of a command. Results go to standard output, and messages to standard error.
 *
 * <p>A command reports its result both ways, with {@link #line} or {@link #table} and with {@link #document}. The
 * option {@code --json} decides which of them is printed. Output is thread-safe.
 */
public final class Console {

    private final InputStream in;
    private final Keyboard keyboard;
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;
    private final boolean terminal;
    private volatile boolean json;
    private boolean progressShown;

    /** @param terminal whether both standard input and standard output are a terminal */
    public Console(
            InputStream in, OutputStream out, OutputStream err, Map<String, String> environment, boolean terminal) {
        this.in = in;
        this.keyboard = new Keyboard(in);
        this.out = new PrintStream(out, true, UTF_8);
        this.err = new PrintStream(err, true, UTF_8);
        this.environment = Map.copyOf(environment);
        this.terminal = terminal;
    }

    public static Console ofProcess() {
        return new Console(System.in, System.out, System.err, System.getenv(), hasTerminal());
    }

    private static boolean hasTerminal() {
        java.io.Console console = System.console();
        try {
            // Java 22 to 24 have a console also for pipes
            return console != null
                    && Boolean.TRUE.equals(
                            java.io.Console.class.getMethod("isTerminal").invoke(console));
        } catch (ReflectiveOperationException beforeJava22) {
            return true;
        }
    }

    void useJson(boolean wanted) {
        json = wanted;
    }

    public boolean json() {
        return json;
    }

    /** Whether a person can be asked: on a terminal whose input has not ended, and without {@code --json}. */
    public boolean interactive() {
        return terminal && !json && !keyboard.hasEnded();
    }

    /** Returns an environment variable; empty if it is unset or blank. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    /** Standard input, for a command that reads a document from it. */
    public InputStream input() {
        return in;
    }

    /** Prints a line of the result, except with {@code --json}. A part is a {@link Text}, or else plain text. A line break in it starts a marked line. */
    public synchronized void line(Object... parts) {
        if (!json) {
            clearProgress();
            out.println(ContinuationLines.marked(
                    rendered(Stream.of(parts).map(Text::of).toList())));
        }
    }

    /** Prints text whose line breaks are Quiesce's own, such as the help. Any other text goes through {@link #line}. */
    public synchronized void lines(String text) {
        text.lines().forEach(this::line);
    }

    public synchronized void table(Table table) {
        table.lines().forEach(cells -> line(cells.toArray()));
    }

    /** Prints the result as one line of JSON, only with {@code --json}. */
    public synchronized void document(Object result) {
        if (json) {
            StringBuilder ascii = new StringBuilder();
            // JSON permits control characters above U+007E, which a terminal would obey
            Json.write(result).chars().forEach(c -> {
                if (c < 0x7f) {
                    ascii.append((char) c);
                } else {
                    ascii.append("\\u").append(HexFormat.of().toHexDigits((char) c));
                }
            });
            out.println(ascii);
        }
    }

    /** Prints a message on standard error, also with {@code --json}. */
    public synchronized void note(String message) {
        clearProgress();
        err.println(Text.of(message).value());
    }

    /** Shows a line that the next output replaces, only on a terminal. */
    public synchronized void progress(String message) {
        if (controlsCursor()) {
            // a line that wrapped could not be erased, so wrapping is off meanwhile
            out.print("\r\033[K\033[?7l" + rendered(List.of(Text.faint(message).onOneLine())) + "\033[?7h");
            out.flush();
            progressShown = true;
        }
    }

    /** Returns the line that the person types; empty if nobody can be asked, or if the input ends. */
    public Optional<String> ask(String prompt) {
        return answerTo(prompt, () -> true).map(String::strip);
    }

    /**
     * Like {@link #ask}, but tests once a second whether the answer is still wanted. Lines that were typed before the
     * prompt are dropped, because they cannot answer it.
     */
    public Optional<String> askWhile(String prompt, BooleanSupplier wanted) {
        if (interactive()) {
            keyboard.dropTypedLines();
        }
        return answerTo(prompt, wanted).map(String::strip);
    }

    /** Like {@link #ask}, without showing what is typed. It also asks with {@code --json}. */
    public Optional<String> askSecret(String prompt) {
        java.io.Console device = in == System.in ? System.console() : null;
        if (!terminal || device == null) {
            return answerTo(prompt, () -> true);
        }
        return Optional.ofNullable(device.readPassword("%s ", Text.of(prompt).value()))
                .map(String::new);
    }

    private Optional<String> answerTo(String prompt, BooleanSupplier wanted) {
        if (!interactive()) {
            return Optional.empty();
        }
        prompt(prompt);
        Optional<String> answer = keyboard.nextLine(wanted);
        if (answer.isEmpty()) {
            line();
        }
        return answer;
    }

    /** Returns true only if a person types {@code yes} or {@code y}. */
    public boolean confirm(String question) {
        return ask(question + " [yes/no]")
                .map(answer -> answer.toLowerCase(Locale.ROOT))
                .filter(answer -> answer.equals("yes") || answer.equals("y"))
                .isPresent();
    }

    private synchronized void prompt(String prompt) {
        clearProgress();
        out.print(rendered(List.of(Text.bold(prompt))) + " ");
        out.flush();
    }

    synchronized void clearProgress() {
        if (progressShown) {
            out.print("\r\033[K");
            out.flush();
            progressShown = false;
        }
    }

    private boolean controlsCursor() {
        return terminal && !json && !variable("TERM").orElse("dumb").equals("dumb");
    }

    private String rendered(List<Text> parts) {
        boolean colour = controlsCursor() && variable("NO_COLOR").isEmpty();
        return parts.stream().map(colour ? Text::coloured : Text::value).collect(Collectors.joining());
    }
}
