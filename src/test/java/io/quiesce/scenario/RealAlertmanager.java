package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.support.FreePort;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Debian's Alertmanager on a free port. It demands the login {@code quiesce:lab}. */
public final class RealAlertmanager implements AutoCloseable {

    private final int port = FreePort.find();
    private final Desk api = new Desk(port, "quiesce");
    private Process server;

    public void start(Path folder) throws IOException, InterruptedException {
        Path program = Unpacked.program("usr/bin/prometheus-alertmanager");
        assumeThat(withTemplates("true").start().waitFor())
                .as("this user can mount in a namespace of its own")
                .isZero();
        Files.writeString(folder.resolve("config.yml"), "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
        String password = BCrypt.hashpw("lab", BCrypt.gensalt(4));
        Files.writeString(folder.resolve("web.yml"), "basic_auth_users: {quiesce: '%s'}\n".formatted(password));
        server = withTemplates(
                        program.toString(),
                        "--config.file=config.yml",
                        "--web.config.file=web.yml",
                        "--storage.path=data",
                        "--web.listen-address=127.0.0.1:" + port,
                        "--cluster.listen-address=")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("alertmanager.log").toFile())
                .start();
        await().atMost(Runs.PATIENCE)
                .ignoreExceptions()
                .until(() -> api.get("/api/v2/alerts").ok());
        assertThat(new Desk(port, "").get("/api/v2/alerts").status()).isEqualTo(401);
    }

    /** Debian's build reads its templates from {@code /usr/share}, so it gets a private view of that folder. */
    private static ProcessBuilder withTemplates(String... command) {
        String overlay = "mount -t overlay -o ro,lowerdir=\"$0\":/usr/share overlay /usr/share && exec \"$@\"";
        ProcessBuilder process =
                new ProcessBuilder("unshare", "--mount", "sh", "-c", overlay, Unpacked.ROOT + "/usr/share");
        process.command().addAll(List.of(command));
        return process;
    }

    public String url() {
        return "http://quiesce:lab@127.0.0.1:" + port;
    }

    public Desk api() {
        return api;
    }

    @Override
    public void close() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
    }
}
