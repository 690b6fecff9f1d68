package io.quiesce.stacks.openvstorage;

import io.quiesce.core.command.CommandResult.Exited;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The exact recorded output of the real programs. */
public final class RecordedOutputs {

    private RecordedOutputs() {}

    public static Exited exited(String name) {
        int code = Integer.parseInt(text(name + ".rc").strip());
        return ScriptedRunner.exited(code, text(name + ".stdout"), text(name + ".stderr"));
    }

    public static String text(String file) {
        try (InputStream in = RecordedOutputs.class.getResourceAsStream("/outputs/" + file)) {
            return new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
