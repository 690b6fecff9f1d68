package io.quiesce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.basics.Json;
import io.quiesce.start.Commands;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.function.ToIntFunction;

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
        int exitCode = command.applyAsInt(
                new Console(new ByteArrayInputStream(input.getBytes(UTF_8)), out, err, environment, terminal));
        return new Session(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    public JsonNode json() {
        return Json.readTree("standard output", out);
    }
}
