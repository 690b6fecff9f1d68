package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.support.FreePort;
import io.quiesce.support.SshLogins;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;

/**
 * OpenSSH's own server on 127.0.0.1. Its accounts and settings are those of {@code src/test/openssh/etc}, in a file tree
 * of its own; each account is a node, whose name is the account's.
 */
final class OpenSshServer implements AutoCloseable {

    /** {@code .ci/openssh} unpacks the programs here. A machine that has them installed does not need this. */
    private static final Path PROGRAMS = Path.of("target/openssh").toAbsolutePath();

    private static final Path SOURCE = Path.of("src/test/openssh").toAbsolutePath();
    private static final List<String> NEEDED = List.of("sbin/sshd", "bin/sudo", "bin/fish", "bin/tcsh", "bin/bsd-csh");

    private final Path directory;
    private final Path root;
    private final KeyPair hostKey;
    private final Path identity;
    private final Path knownHosts;
    private final Path log;
    private final int port;
    private final Process process;
    private final Set<String> sudoers = ConcurrentHashMap.newKeySet();

    /** Returns why the server cannot run on this machine, or empty if it can. */
    static Optional<String> missing() throws IOException, InterruptedException {
        List<String> programs = NEEDED.stream()
                .filter(name -> !Files.exists(PROGRAMS.resolve("usr").resolve(name))
                        && !Files.exists(Path.of("/usr").resolve(name)))
                .toList();
        if (!programs.isEmpty()) {
            return Optional.of("%s are missing: run .ci/openssh".formatted(programs));
        }
        Process mounts = new ProcessBuilder(
                        "unshare", "--mount", "sh", "-c", "mount -t overlay -o ro,lowerdir=/etc:/usr overlay /mnt")
                .redirectErrorStream(true)
                .start();
        String said = new String(mounts.getInputStream().readAllBytes());
        return mounts.waitFor() == 0 ? Optional.empty() : Optional.of("it needs root and mounts: " + said.strip());
    }

    OpenSshServer(Path directory) throws Exception {
        this(directory, Files.createDirectory(directory.resolve("nothing more")));
    }

    /** @param more becomes {@code /etc/ssh/more}; its file {@code sshd_config} is read before the usual one */
    OpenSshServer(Path directory, Path more) throws Exception {
        this.directory = directory;
        root = Files.createDirectory(directory.resolve("root"));
        log = directory.resolve("log");
        copy(SOURCE.resolve("etc"), root.resolve("etc"));
        copy(more, root.resolve("etc/ssh/more"));
        hostKey = SshServerFixture.newKey();
        KeyPair login = SshServerFixture.newKey();
        write(hostKey, root.resolve("etc/ssh/host_key"));
        identity = write(login, directory.resolve("identity"));
        Files.writeString(root.resolve("etc/ssh/authorized_keys"), PublicKeyEntry.toString(login.getPublic()) + "\n");
        port = FreePort.find();
        knownHosts = knownHosts(port, hostKey);
        Files.createDirectories(PROGRAMS.resolve("usr"));
        process = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        "sh",
                        SOURCE.resolve("run").toString(),
                        root.toString(),
                        String.valueOf(port),
                        PROGRAMS.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(60, TimeUnit.SECONDS)
                .failFast(
                        "it ended",
                        () -> assertThat(process.isAlive()).as(log()).isTrue())
                .until(() -> log().contains("Server listening"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    private static Path write(KeyPair key, Path file) throws IOException, GeneralSecurityException {
        try (OutputStream out = Files.newOutputStream(file)) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(key, "test", null, out);
        }
        return file;
    }

    /** Returns a known_hosts file with this server's key for another local port. */
    Path knownHosts(int port) throws IOException {
        return knownHosts(port, hostKey);
    }

    /** Returns a known_hosts file with a different key for this server's port. */
    Path outdatedKnownHosts() throws IOException, GeneralSecurityException {
        return knownHosts(port, SshServerFixture.newKey());
    }

    private Path knownHosts(int port, KeyPair key) throws IOException {
        return Files.writeString(
                Files.createTempFile(directory, "known", "hosts"),
                "[127.0.0.1]:%d %s%n".formatted(port, PublicKeyEntry.toString(key.getPublic())));
    }

    /** Returns a private key that no account accepts. */
    Path strangersIdentity() throws IOException, GeneralSecurityException {
        return write(SshServerFixture.newKey(), directory.resolve("stranger" + System.nanoTime()));
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    int port() {
        return port;
    }

    Path identity() {
        return identity;
    }

    Path knownHosts() {
        return knownHosts;
    }

    Path home(String account) {
        return root.resolve("home").resolve(account);
    }

    /** Lets these public keys into an account, and no others but the server's own identity. */
    void authorize(String account, Path... publicKeys) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Path key : publicKeys) {
            lines.append(Files.readString(key));
        }
        Files.writeString(root.resolve("etc/ssh/keys_of_" + account), lines);
    }

    /** From now on the commands for this account run through sudo. */
    void withSudo(String account) {
        sudoers.add(account);
    }

    static Target target(String account) {
        return new Target("c", account);
    }

    Optional<Node> find(Target target) {
        return Optional.of(node(target.node(), port, identity, knownHosts));
    }

    Node node(String account, int atPort, Path withIdentity, Path checkedBy) {
        SshAccess access = SshLogins.withKey(
                account, withIdentity, checkedBy, Duration.ofSeconds(5), Optional.empty(), sudoers.contains(account));
        return new Node(account, "127.0.0.1", atPort, Set.of(), access);
    }

    /** Returns the number of open connections. */
    long connections() {
        return sessions().size();
    }

    /** Cuts every connection. Running commands continue. */
    void cutLines() {
        sessions().forEach(ProcessHandle::destroyForcibly);
    }

    private List<ProcessHandle> sessions() {
        return process.descendants()
                .filter(OpenSshServer::isSshd)
                .filter(one -> one.parent().filter(OpenSshServer::isSshd).isPresent())
                .toList();
    }

    private static boolean isSshd(ProcessHandle one) {
        return one.info().command().filter(path -> path.endsWith("/sshd")).isPresent();
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }
}
