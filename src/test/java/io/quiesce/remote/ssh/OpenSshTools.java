package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** OpenSSH's client programs, working in one folder. A test that needs a missing one is skipped. */
public final class OpenSshTools implements AutoCloseable {

    private final Path folder;
    private final List<Process> agents = new ArrayList<>();

    public OpenSshTools(Path folder) {
        this.folder = folder;
    }

    /** Runs a program, which must succeed, and returns its output. */
    public String run(String program, String... arguments) throws IOException, InterruptedException {
        return output(command(program, arguments));
    }

    /** Makes a key pair: Ed25519 without a passphrase, unless the options of ssh-keygen say otherwise. */
    public Path key(String name, String... options) throws IOException, InterruptedException {
        ProcessBuilder keygen = command("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-a", "1", "-f", name);
        keygen.command().addAll(List.of(options));
        output(keygen);
        return folder.resolve(name);
    }

    /** Signs a key, and returns the certificate beside it. */
    public Path certify(Path key, Path authority, String... options) throws IOException, InterruptedException {
        ProcessBuilder keygen = command("ssh-keygen", "-q", "-I", "test", "-s", authority.toString());
        keygen.command().addAll(List.of(options));
        keygen.command().add(publicHalf(key).toString());
        output(keygen);
        return Path.of(key + "-cert.pub");
    }

    /** Starts an agent that holds these keys, and returns its socket. */
    public Path agent(Path... keys) throws IOException, InterruptedException {
        Path socket = folder.resolve("agent" + agents.size());
        agents.add(command("ssh-agent", "-D", "-a", socket.toString()).start());
        await().pollInterval(Duration.ofMillis(10)).until(() -> Files.exists(socket));
        if (keys.length > 0) {
            add(socket, Stream.of(keys).map(Path::toString).toArray(String[]::new));
        }
        return socket;
    }

    public void add(Path agent, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder add = command("ssh-add", arguments);
        add.environment().put("SSH_AUTH_SOCK", agent.toString());
        output(add);
    }

    public static Path publicHalf(Path key) {
        return Path.of(key + ".pub");
    }

    private ProcessBuilder command(String program, String... arguments) {
        Optional<Path> found = Stream.of("target/openssh/usr/bin", "/usr/bin")
                .map(place -> Path.of(place, program).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        assumeThat(found).as("%s: run .ci/openssh", program).isPresent();
        List<String> words = new ArrayList<>(List.of(found.orElseThrow().toString()));
        words.addAll(List.of(arguments));
        ProcessBuilder command = new ProcessBuilder(words).directory(folder.toFile());
        command.environment().keySet().removeAll(List.of("SSH_AUTH_SOCK", "DISPLAY", "WAYLAND_DISPLAY"));
        command.environment().put("TZ", "UTC");
        // an agent that is told to ask for confirmation gets a no
        command.environment().put("SSH_ASKPASS", "false");
        return command.redirectErrorStream(true);
    }

    private static String output(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", command.command(), output).isZero();
        return output;
    }

    @Override
    public void close() {
        agents.forEach(Process::destroyForcibly);
    }
}
