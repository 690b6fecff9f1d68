package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Asks each Arakoon member on a node for its own state.
 *
 * <p>{@code --who-master} is only the fallback. It asks all members, and names the cluster's master even if the member
 * on this node is broken.
 */
@Sends(value = "arakoon --node-state", source = "openvstorage/arakoon 1.9.25, src/main/arakoon.ml", seen = "1.9.25")
@Sends(value = "arakoon --who-master", source = "openvstorage/arakoon 1.9.25, src/main/arakoon.ml", seen = "1.9.25")
public final class Arakoon {

    private static final Duration PER_MEMBER = Duration.ofSeconds(30);
    private static final String WHAT = "arakoon --node-state";
    public static final String UNIT = "ovs-arakoon-";

    /**
     * The suffix of the configuration store's service, {@code ovs-arakoon-config}. The cluster itself may have another
     * name.
     */
    static final String STORE = "config";

    private static final String ACCESS = "/opt/OpenvStorage/config/arakoon_cacc.ini";

    /** Reads the name of the store's cluster. Any name is possible, and arakoon exits if a URL has the wrong one. */
    private static final String STORE_NAME =
            "store=$(cat " + ACCESS + " 2>/dev/null | awk -F ' *= *' '$1 == \"cluster_id\" {print $2}')\n";

    /**
     * Asks a member up to five times, because its state changes briefly during a write or an election. Falls back to
     * {@code --who-master}, which proves less, if Arakoon is older than 1.8.13 or does not know the member's name.
     */
    private static final String STATE = """
            state() {
              for try in 1 2 3 4 5; do
                said=$(timeout -s KILL 10 arakoon --node-state "$1" -config "$2" 2>&1); code=$?
                case $code$said in 0*Stable_master|0*Slave_steady_state) break ;; 0*) sleep 1 ;; *) break ;; esac
              done
              case $code$said in
                *'not known in config'*) ;;
                0*|137*|*'error: exception'*) printf '%s\\n' "$said"; return $code ;;
              esac
              said=$(timeout -s KILL 10 arakoon --who-master -config "$2" 2>&1); code=$?
              [ $code != 0 ] || said=$(printf '%s\\n' "$said" | awk '/^[A-Za-z0-9][^ ]*$/ {name = $0} END {print name}')
              [ $code != 0 ] || { [ "$said" = "$1" ] && said="master $said" || said="follows $said"; }
              printf '%s\\n' "$said"; return $code
            }
            """;

    private final CommandRunner runner;

    public Arakoon(CommandRunner runner) {
        this.runner = runner;
    }

    /** Returns the state of each member on this node by cluster name; empty if the node has no member. */
    public Reading<Map<String, MemberState>> members(Target target, NodeFacts node) {
        List<String> clusters = node.arakoonClusters();
        if (clusters.isEmpty()) {
            return new Reading.Read<>(Map.of());
        }
        String script = runner.probeTimeouts().scaleLimits(script(clusters, node));
        Command command = Command.readOnly("arakoon-members", script, PER_MEMBER.multipliedBy(clusters.size()))
                .describedAs("Check the members of Arakoon");
        return Reading.of(runner.runProbe(target, command), exited -> new Reading.Read<>(members(exited, clusters)));
    }

    static String script(List<String> clusters, NodeFacts node) {
        StringBuilder script = new StringBuilder(Sections.PRELUDE + STORE_NAME + STATE);
        for (String cluster : clusters) {
            String query = CommandLine.build("state", member(cluster, node)) + " " + config(cluster, node.era());
            script.append("section member " + query + "\n");
        }
        return script.append(Sections.END).toString();
    }

    /** Returns the configured name of the node's member, or else the machine id, which is the framework's default. */
    private static String member(String cluster, NodeFacts node) {
        return node.framework().clusters().getOrDefault(cluster, List.of()).stream()
                .filter(peer -> peer.runsOn(node))
                .map(ArakoonPeer::id)
                .findFirst()
                .or(node::machineId)
                .orElse("");
    }

    /** Returns the {@code -config} argument: a file or a store URL. The store's own cluster uses the access file. */
    private static String config(String cluster, ReleaseEra era) {
        if (era == ReleaseEra.CONFIG_FILES) {
            return CommandLine.build("/opt/OpenvStorage/config/arakoon/%s/%s.cfg".formatted(cluster, cluster));
        }
        String path = "/ovs/arakoon/" + cluster + "/config?ini=" + URLEncoder.encode(ACCESS, StandardCharsets.UTF_8);
        return cluster.equals(STORE) ? ACCESS : "\"arakoon://${store:-config}\"" + CommandLine.quote(path);
    }

    static Map<String, MemberState> members(Exited exited, List<String> clusters) {
        List<Section> answers = Sections.read(WHAT, exited).every("member");
        if (answers.size() != clusters.size()) {
            throw new UnreadableOutputException(WHAT, answers.toString(), clusters.size() + " answers");
        }
        Map<String, MemberState> members = new TreeMap<>();
        for (int i = 0; i < clusters.size(); i++) {
            members.put(clusters.get(i), MemberState.of(answers.get(i)));
        }
        return members;
    }
}
