package io.quiesce.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.start.Commands;
import io.quiesce.core.basics.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** One call of the command line in this JVM, with what it printed. */
public record Session(int exitCode, String out, String err) {

    /** Runs without a terminal, as in a script. */
    public static Session of(String... args) {
        return of(Map.of(), "", false, args);
    }

    /** Runs as on a terminal without colours, where a person types the given lines. */
    public static Session typing(String input, String... args) {
        return of(Map.of(), input, true, args);
    }

    public static Session of(Map<String, String> environment, String input, boolean terminal, String... args) {
        return capture(environment, input, terminal, console -> Commands.run(console, args));
    }

    public static Session capture(
            Map<String, String> environment, String input, boolean terminal, ToIntFunction<Console> command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = command.applyAsInt(new Console(typed(input), out, err, environment, terminal));
        return new Session(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** Puts both streams and the echo of the input into {@link #out}. Without input, there is no terminal. */
    public static Session onOneScreen(Map<String, String> environment, String input, String... args) {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        InputStream echoing = new FilterInputStream(typed(input)) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                screen.write(buffer, offset, Math.max(count, 0));
                return count;
            }
        };
        int exitCode = Commands.run(new Console(echoing, screen, screen, environment, !input.isEmpty()), args);
        return new Session(exitCode, screen.toString(UTF_8), "");
    }

    /** Like a person, it gives each line only when the command waits for one. */
    private static InputStream typed(String input) {
        return new SequenceInputStream(Collections.enumeration(Stream.of(input.split("(?<=\n)"))
                .map(line -> new ByteArrayInputStream(line.getBytes(UTF_8)))
                .toList())) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    public JsonNode json() {
        return Json.readTree("standard output", out);
    }
}
