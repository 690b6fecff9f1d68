package io.quiesce.inventory.yaml;

import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshOptions.LoginKeys;
import io.quiesce.inventory.yaml.Grammar.HostAndPort;
import io.quiesce.inventory.yaml.Grammar.UserAndHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;

/**
 * The SSH settings of one level of the file: all clusters, one cluster, one node or one jump host. Missing values are
 * inherited from the level above.
 *
 * @param agent empty if not set; the inner value is empty for {@code false}
 * @param jumps the nearest first; the list is empty for {@code none}
 * @param config the value that names an ssh_config
 */
record SshLevel(
        Optional<String> user,
        Optional<Integer> port,
        Optional<List<Path>> identities,
        Optional<SecretSource> passphrase,
        Optional<Optional<String>> agent,
        Optional<Path> knownHosts,
        Optional<Duration> connectTimeout,
        Optional<List<Hop>> jumps,
        Optional<Boolean> sudo,
        Optional<YamlValue> config) {

    /**
     * A jump host as it is written.
     *
     * @param at its place in the inventory; empty if it comes from an ssh_config
     */
    record Hop(String host, SshLevel own, Optional<YamlValue> at) {

        static Hop of(UserAndHost written, Optional<YamlValue> at) {
            return new Hop(written.host(), login(written.user(), written.port()), at);
        }
    }

    static final String[] KEYS = SecretReader.withKeys(
            "passphrase",
            "user",
            "port",
            "identity",
            "known-hosts",
            "connect-timeout",
            "jump",
            "sudo",
            "agent",
            "config");

    /** The placeholder for an invalid port. */
    static final int UNREAD_PORT = 0;

    static final int MAX_JUMPS = 8;

    private static final String[] JUMP_KEYS = SecretReader.withKeys(
            "passphrase", "address", "user", "port", "identity", "known-hosts", "connect-timeout", "agent");
    private static final String READABLE = "a file that the user who runs Quiesce can read";

    /** Key files are not opened here: a bad key must not keep the server from starting. */
    static SshLevel read(Fields fields, Grammar grammar) {
        return new SshLevel(
                fields.requireIfPresent("user", Grammar.USER)
                        .map(at -> at.read(Grammar.USER, Grammar::user).orElse("unread")),
                fields.get("port").map(at -> at.number(1, 65_535).orElse(UNREAD_PORT)),
                fields.get("identity")
                        .map(at -> at.oneOrMore("a path or a list of paths").stream()
                                .flatMap(item -> item.read("a path", grammar::path).stream())
                                .toList()),
                SecretReader.optional(fields, "passphrase", grammar),
                fields.get("agent").map(at -> agent(at, grammar)),
                fields.readOptional("known-hosts", "a path", grammar::path),
                fields.readOptional("connect-timeout", Grammar.DURATION, Grammar::duration),
                fields.get("jump").map(at -> jumps(at, grammar)),
                fields.get("sudo").map(at -> at.flag().orElse(false)),
                fields.get("config"));
    }

    /** A level that sets nothing else. */
    static SshLevel login(Optional<String> user, Optional<Integer> port) {
        return new SshLevel(
                user,
                port,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** These settings, completed by those of the level above. */
    SshLevel withDefaults(SshLevel above) {
        return new SshLevel(
                user.or(above::user),
                port.or(above::port),
                identities.or(above::identities),
                passphrase.or(above::passphrase),
                agent.or(above::agent),
                knownHosts.or(above::knownHosts),
                connectTimeout.or(above::connectTimeout),
                jumps.or(above::jumps),
                sudo.or(above::sudo),
                config.or(above::config));
    }

    /** Reads a path, and records a fault unless it names a readable file. */
    static Path file(YamlValue at, Grammar grammar) {
        Optional<Path> path = at.read("a path", grammar::path);
        path.filter(file -> !Files.isRegularFile(file) || !Files.isReadable(file))
                .ifPresent(file -> at.reportFault(YamlValue.quoted(file.toString()), READABLE));
        return path.orElse(Path.of("unread"));
    }

    private static Optional<String> agent(YamlValue at, Grammar grammar) {
        return switch (at.scalar().orElse("").toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> Optional.of(LoginKeys.USUAL_AGENT);
            case "false", "no", "off", "none" -> Optional.empty();
            default ->
                at.read("true, false or the path of a socket", grammar::path).map(Path::toString);
        };
    }

    private static List<Hop> jumps(YamlValue at, Grammar grammar) {
        if (at.scalar().filter("none"::equals).isPresent()) {
            return List.of();
        }
        List<Hop> hops = at.oneOrMore(Grammar.JUMP).stream()
                .flatMap(item -> item.node() instanceof MappingNode ? hop(item, grammar).stream() : hops(item))
                .toList();
        if (hops.size() > MAX_JUMPS) {
            at.reportFault(hops.size() + " jump hosts", "at most " + MAX_JUMPS);
            return List.of();
        }
        return hops;
    }

    private static Stream<Hop> hops(YamlValue at) {
        return Stream.of(at.scalar().orElse("").split(",", -1))
                .flatMap(text -> at.read(Grammar.JUMP, all -> Grammar.userAndHost(text.strip())).stream())
                .map(written -> Hop.of(written, Optional.of(at)));
    }

    private static Optional<Hop> hop(YamlValue at, Grammar grammar) {
        Fields fields = at.fields(JUMP_KEYS);
        SshLevel own = read(fields, grammar);
        return fields.readRequired("address", Grammar.PLACE, Grammar::place)
                .map(place -> new Hop(place.host(), own.withPortOf(place, fields), Optional.of(at)));
    }

    /** A port in the address overrides the SSH settings. It is a fault if the key {@code port} stands beside it. */
    SshLevel withPortOf(HostAndPort place, Fields fields) {
        if (place.port().isPresent()) {
            fields.reportFault("port", "set both here and in the address", "one of the two");
        }
        return login(Optional.empty(), place.port()).withDefaults(this);
    }
}
