package io.quiesce.story.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.FreePort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Scripted hosts that each run a real etcd while they are up. The scripts of the stack really run. */
final class EtcdCluster extends ScriptedCluster {

    private final Map<String, Shell> shells = new HashMap<>();
    private final Map<String, Process> daemons = new HashMap<>();
    private final List<String> leadersThatWentDown = new ArrayList<>();

    EtcdCluster(Clock clock) {
        super("config", clock, "etcd-1", "etcd-2", "etcd-3");
    }

    void install(Path folder) throws IOException {
        Map<String, String> peers = nodes().stream().collect(Collectors.toMap(node -> node, node -> freeUrl()));
        String all = nodes().stream().map(node -> node + "=" + peers.get(node)).collect(Collectors.joining(","));
        for (String node : nodes()) {
            String client = freeUrl();
            Shell shell = new Shell(
                    folder.resolve(node),
                    Map.of(
                            "ETCD_NAME", node,
                            "ETCD_INITIAL_CLUSTER", all,
                            "ETCD_LISTEN_PEER_URLS", peers.get(node),
                            "ETCD_INITIAL_ADVERTISE_PEER_URLS", peers.get(node),
                            "ETCD_LISTEN_CLIENT_URLS", client,
                            "ETCD_ADVERTISE_CLIENT_URLS", client,
                            "ETCD_ELECTION_TIMEOUT", "3000",
                            "ETCDCTL_ENDPOINTS", client),
                    "usr/bin/etcd",
                    "usr/bin/etcdctl");
            // like Debian's unit, it returns when the member serves
            shell.standIn(
                    "systemctl", "for try in 1 2 3 4 5 6; do etcdctl endpoint health && exit; sleep 1; done; exit 1");
            shells.put(node, shell);
            booted(node);
        }
        shells.values()
                .forEach(shell ->
                        assertThat(shell.run("systemctl start etcd", "").code()).isZero());
    }

    private static String freeUrl() {
        return "http://127.0.0.1:" + FreePort.find();
    }

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        return command.script().isPresent() && isUp(target.node())
                ? shells.get(target.node()).run(target, command)
                : super.run(target, command);
    }

    @Override
    public void booted(String node) {
        daemons.put(node, shells.get(node).daemon("etcd"));
    }

    @Override
    public void catchUp() {
        for (String node : nodes()) {
            if (!isUp(node) && daemons.containsKey(node)) {
                if (leads(node)) {
                    leadersThatWentDown.add(node);
                }
                kill(node);
            }
        }
    }

    synchronized void kill(String node) {
        Optional.ofNullable(daemons.remove(node))
                .ifPresent(daemon -> daemon.destroyForcibly().onExit().join());
    }

    boolean leads(String node) {
        return shells.get(node)
                .run("etcdctl endpoint status -w simple", "")
                .out()
                .text()
                .split(", ")[4]
                .equals("true");
    }

    synchronized List<String> leadersThatWentDown() {
        return List.copyOf(leadersThatWentDown);
    }

    String etcdctl(String node, String arguments) {
        return shells.get(node).run("etcdctl " + arguments, "").out().text();
    }
}
