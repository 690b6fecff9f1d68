package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.SshOptions;
import io.quiesce.inventory.SshOptions.LoginKeys;
import io.quiesce.inventory.sshconfig.HostConfig;
import io.quiesce.inventory.sshconfig.LocalUser;
import io.quiesce.inventory.sshconfig.SshConfig;
import io.quiesce.inventory.yaml.SshLevel.Hop;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Combines the SSH settings of the inventory with those of its ssh_config.
 *
 * <p>Each setting of a host comes from its own entry, else from the ssh_config, else (for a jump host) from the node
 * that it leads to, else from the default. With an ssh_config the defaults are those of ssh.
 */
final class SshRoutes {

    /** Where a node is, after its alias is resolved, and how it is reached. */
    record NodeRoute(String host, int port, SshAccess access) {}

    private record Server(String user, String host, int port, SshOptions options, Optional<JumpHost> via) {
        JumpHost asJumpHost() {
            return new JumpHost(user, host, port, Optional.of(options), via);
        }
    }

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final List<Path> GLOBAL_KNOWN_HOSTS =
            List.of(Path.of("/etc/ssh/ssh_known_hosts"), Path.of("/etc/ssh/ssh_known_hosts2"));

    private final Grammar grammar;
    private final LocalUser local;
    private final Path folder;
    private final List<Path> usualKeys;
    private final Map<Path, SshConfig> configs = new HashMap<>();

    SshRoutes(Grammar grammar) {
        this.grammar = grammar;
        this.local = new LocalUser(System.getProperty("user.name", "root"), grammar.home(), System.getenv());
        this.folder = grammar.home().resolve(".ssh");
        this.usualKeys = Stream.of("id_rsa", "id_ecdsa", "id_ed25519")
                .map(folder::resolve)
                .filter(Files::exists)
                .toList();
    }

    NodeRoute resolve(String address, SshLevel node) {
        Server server = server(address, node, node.jumps(), node, 0);
        return new NodeRoute(
                server.host(),
                server.port(),
                new SshAccess(
                        server.user(),
                        server.options(),
                        server.via(),
                        node.sudo().orElse(false)));
    }

    /** Looks up the host that runs ipmitool in the node's ssh_config, if there is one. */
    Bmc withManagementHost(Bmc bmc, SshLevel node) {
        if (!(bmc instanceof Bmc.Ipmi ipmi) || config(node).isEmpty()) {
            return bmc;
        }
        Optional<JumpHost> through = ipmi.through().map(host -> {
            Optional<Integer> port = Optional.of(host.port()).filter(number -> number != Grammar.SSH_PORT);
            return server(host.host(), SshLevel.login(Optional.of(host.user()), port), node.jumps(), node, 0)
                    .asJumpHost();
        });
        return new Bmc.Ipmi(
                ipmi.address(), ipmi.user(), ipmi.password(), ipmi.cipherSuite(), ipmi.privilege(), through);
    }

    /**
     * @param route the jump hosts before this host; empty to leave them to the ssh_config
     * @param behind how many jump hosts are already on the way
     */
    private Server server(String name, SshLevel own, Optional<List<Hop>> route, SshLevel node, int behind) {
        Optional<HostConfig> config = config(node).map(it -> it.host(name, own.user(), own.port(), route.isPresent()));
        List<Hop> hops = route.or(() -> config.map(it -> hops(it, behind))).orElse(List.of());
        return new Server(
                config.map(HostConfig::user).or(own::user).orElse("root"),
                config.map(HostConfig::hostName).orElse(name),
                config.map(HostConfig::port).or(own::port).orElse(Grammar.SSH_PORT),
                options(own, config, node),
                lastOf(hops, node, behind));
    }

    private static List<Hop> hops(HostConfig config, int behind) {
        List<Hop> hops = config.jumps(text -> Grammar.userAndHost(text).map(it -> Hop.of(it, Optional.empty())));
        if (behind + hops.size() > SshLevel.MAX_JUMPS) {
            config.refuseJumps("at most %d jump hosts in a row, and no loop".formatted(SshLevel.MAX_JUMPS));
            return List.of();
        }
        return hops;
    }

    /** As with ssh, only the first host of a chain follows its own ProxyJump. */
    private Optional<JumpHost> lastOf(List<Hop> hops, SshLevel node, int behind) {
        if (hops.isEmpty()) {
            return Optional.empty();
        }
        Hop last = hops.getLast();
        if (last.own().user().isEmpty() && config(node).isEmpty()) {
            last.at()
                    .ifPresent(
                            at -> at.reportFault("a user for the jump host, as in user@host, or the key ssh.config"));
        }
        Optional<List<Hop>> before =
                Optional.of(hops.subList(0, hops.size() - 1)).filter(list -> !list.isEmpty());
        return Optional.of(
                server(last.host(), last.own(), before, node, behind + 1).asJumpHost());
    }

    private SshOptions options(SshLevel own, Optional<HostConfig> config, SshLevel node) {
        List<Path> usual = Stream.of("known_hosts", "known_hosts2")
                .limit(config.isPresent() ? 2 : 1)
                .map(folder::resolve)
                .toList();
        List<Path> knownHosts = new ArrayList<>(own.knownHosts()
                .map(List::of)
                .or(() -> config.flatMap(HostConfig::userKnownHosts))
                .or(() -> node.knownHosts().map(List::of))
                .orElse(usual));
        config.ifPresent(it -> knownHosts.addAll(it.globalKnownHosts().orElse(GLOBAL_KNOWN_HOSTS)));
        return new SshOptions(
                keys(own, config, node),
                knownHosts,
                config.flatMap(HostConfig::hostKeyAlias),
                config.map(HostConfig::algorithms).orElse(Map.of()),
                own.connectTimeout()
                        .or(() -> config.flatMap(HostConfig::connectTimeout))
                        .or(node::connectTimeout)
                        .orElse(CONNECT_TIMEOUT));
    }

    private LoginKeys keys(SshLevel own, Optional<HostConfig> config, SshLevel node) {
        boolean hasUsualAgent = config.isPresent()
                && !local.environment().getOrDefault("SSH_AUTH_SOCK", "").isEmpty();
        Optional<String> agent = own.agent()
                .or(() -> config.flatMap(HostConfig::agent))
                .or(node::agent)
                .orElse(hasUsualAgent ? Optional.of(LoginKeys.USUAL_AGENT) : Optional.empty());
        Optional<List<Path>> configured = config.flatMap(HostConfig::identities);
        List<Path> identities = new ArrayList<>(own.identities().orElse(List.of()));
        configured.ifPresent(identities::addAll);
        if (own.identities().isEmpty() && configured.isEmpty()) {
            node.identities().ifPresent(identities::addAll);
            config.ifPresent(any -> identities.addAll(usualKeys));
        }
        if (identities.isEmpty() && agent.isEmpty() && configured.isEmpty()) {
            identities.add(folder.resolve("id_ed25519"));
        }
        return new LoginKeys(
                identities.stream().distinct().toList(),
                config.map(HostConfig::certificates).orElse(List.of()),
                own.passphrase().or(node::passphrase),
                agent,
                config.filter(HostConfig::identitiesOnly).isPresent());
    }

    private Optional<SshConfig> config(SshLevel node) {
        return node.config()
                .filter(at -> at.scalar().filter("none"::equals).isEmpty())
                .flatMap(at -> at.read("a path, or none", grammar::path)
                        .map(file ->
                                configs.computeIfAbsent(file, any -> new SshConfig(file, local, at::reportFault))));
    }
}
