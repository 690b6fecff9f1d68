package io.quiesce.inventory.yaml;

import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.SshAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The SSH settings of one level of the file: all clusters, one cluster or one node. Missing values are inherited from
 * the level above.
 *
 * @param jump empty if not set; the inner value is empty for {@code none}
 */
record SshLevel(
        Optional<String> user,
        Optional<Integer> port,
        Optional<Path> identity,
        Optional<Path> knownHosts,
        Optional<Duration> connectTimeout,
        Optional<Optional<JumpHost>> jump,
        Optional<Boolean> sudo) {

    static final String[] KEYS = {"user", "port", "identity", "known-hosts", "connect-timeout", "jump", "sudo"};

    /** The placeholder for an invalid port. */
    static final int UNREAD_PORT = 0;

    private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final String READABLE = "a file that the user who runs Quiesce can read";

    static SshLevel read(Fields fields, Grammar grammar) {
        return new SshLevel(
                fields.requireIfPresent("user", Grammar.USER)
                        .map(at -> at.read(Grammar.USER, Grammar::user).orElse("unread")),
                fields.get("port").map(at -> at.number(1, 65_535).orElse(UNREAD_PORT)),
                fields.get("identity").map(at -> file(at, grammar)),
                fields.get("known-hosts").map(at -> file(at, grammar)),
                fields.get("connect-timeout")
                        .map(at -> at.read(Grammar.DURATION, Grammar::duration).orElse(DEFAULT_CONNECT_TIMEOUT)),
                fields.get("jump").map(SshLevel::jump),
                fields.get("sudo").map(at -> at.flag().orElse(false)));
    }

    /** These settings, completed by those of the level above. */
    SshLevel over(SshLevel above) {
        return new SshLevel(
                user.or(above::user),
                port.or(above::port),
                identity.or(above::identity),
                knownHosts.or(above::knownHosts),
                connectTimeout.or(above::connectTimeout),
                jump.or(above::jump),
                sudo.or(above::sudo));
    }

    /** Fills in the defaults for the values that no level sets. */
    SshAccess complete(Defaults defaults) {
        return new SshAccess(
                user.orElse("root"),
                identity.orElseGet(() -> defaults.file("ssh.identity", "id_ed25519")),
                knownHosts.orElseGet(() -> defaults.file("ssh.known-hosts", "known_hosts")),
                connectTimeout.orElse(DEFAULT_CONNECT_TIMEOUT),
                jump.orElse(Optional.empty()),
                sudo.orElse(false));
    }

    /** Reads a path, and records a fault unless it names a readable file. */
    static Path file(Branch at, Grammar grammar) {
        Optional<Path> path = at.read("a path", grammar::path);
        path.filter(file -> !isReadableFile(file))
                .ifPresent(file -> at.wrong(Branch.quoted(file.toString()), READABLE));
        return path.orElse(Path.of("unread"));
    }

    private static Optional<JumpHost> jump(Branch at) {
        boolean none = at.scalar().filter("none"::equals).isPresent();
        return none ? Optional.empty() : at.read(Grammar.HOP + ", or none", Grammar::hop);
    }

    private static boolean isReadableFile(Path file) {
        return Files.isRegularFile(file) && Files.isReadable(file);
    }

    /** The default identity and known-hosts files. An unreadable file is reported once, on first use. */
    static final class Defaults {

        private final Path folder;
        private final Fields root;
        private final Set<String> checkedKeys = new HashSet<>();

        Defaults(Grammar grammar, Fields root) {
            this.folder = grammar.home().resolve(".ssh");
            this.root = root;
        }

        Path file(String key, String name) {
            Path file = folder.resolve(name);
            if (checkedKeys.add(key) && !isReadableFile(file)) {
                root.missing(key, READABLE + " there, or in the default place " + file);
            }
            return file;
        }
    }
}
