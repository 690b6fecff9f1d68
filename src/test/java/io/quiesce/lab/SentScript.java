package io.quiesce.lab;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Script;
import io.quiesce.core.command.ScriptCall;
import io.quiesce.core.command.ScriptDelivery;
import io.quiesce.core.command.Target;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session;

/** Sends a script to a node as the product does, so that the lab's tests notice when that way changes. */
final class SentScript {

    private static final String NAME = "scripts/test";

    private SentScript() {}

    /** Returns the script's output, with its errors and any refusal of the lab. */
    static String output(SSHClient client, String interpreter, String text) throws IOException {
        Script script = new Script(NAME, "", List.of(interpreter), Map.of(NAME, text));
        Command sent = ScriptDelivery.plain(
                new Target("lab", "node"),
                Command.readOnly("test", NAME, Duration.ofMinutes(1)).withScript(new ScriptCall(script, Map.of())));
        try (Session session = client.startSession()) {
            Session.Command running = session.exec(sent.line());
            try (OutputStream input = running.getOutputStream()) {
                input.write(sent.input().getBytes(StandardCharsets.UTF_8));
                input.flush();
            }
            return new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    + new String(running.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
