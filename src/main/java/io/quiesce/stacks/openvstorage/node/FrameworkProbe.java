package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the configuration of Open vStorage on a master. Arakoon clusters may have any name. They, RabbitMQ and
 * memcached may run on any host (ovs/lib/nodetype.py of openvstorage/framework). From entries that may hold a password
 * the script prints only the flag {@code internal}, so the password never reaches the transcript.
 */
@Sends(value = "ovs config get", source = "openvstorage/framework 2.9, scripts/system/ovs")
public final class FrameworkProbe {

    private static final Duration DEADLINE = Duration.ofMinutes(4);
    private static final String WHAT = "the configuration of Open vStorage";
    private static final Pattern SETTING = Pattern.compile("([a-z_]+)\\s*=\\s*(.*)");

    private static final String FROM_STORE = """
            set -f
            get() { timeout -s KILL 30 ovs config get "ovs/$1"; }
            inside() {
              get "framework/$1" | awk '{all = all $0} END {
                gsub(/[ \\t]/, "", all)
                if (match(all, /"internal":[a-z]+/)) print substr(all, RSTART + 11, RLENGTH - 11)
              }'
            }
            described() {
              if [ "$1" = config ]; then cat /opt/OpenvStorage/config/arakoon_cacc.ini; else get "arakoon/$1/config"; fi
            }
            section databases get framework/arakoon_clusters
            if [ "$rc" = 0 ]; then
              names="$names $(printf '%s\\n' "$out" | awk '{all = all $0} END {
                n = split(all, pairs, ",")
                for (i = 1; i <= n; i++) {sub(/.*:/, "", pairs[i]); gsub(/[^A-Za-z0-9_.-]/, "", pairs[i]); print pairs[i]}
              }')"
              section memcached inside memcache
              section rabbitmq-server inside messagequeue
              clusters
            fi
            """;

    private static final String FROM_FILES = """
            set -f
            described() { cat "/opt/OpenvStorage/config/arakoon/$1/$1.cfg"; }
            clusters
            """;

    private static final String CLUSTERS = """
            clusters() {
              for cluster in $(printf '%s\\n' $names | awk '!known[$0]++'); do
                one=$(described "$cluster" 2>&1 </dev/null); rc=$?
                printf '@cluster %s\\n' "$rc"
                printf '%s\\n' "$cluster" "$one" | bars
              done
            }
            """;

    private final CommandRunner runner;

    public FrameworkProbe(CommandRunner runner) {
        this.runner = runner;
    }

    /** Adds the configuration to a master's facts, or {@link FrameworkConfiguration#UNKNOWN} if it cannot be read. */
    public NodeFacts read(Target target, NodeFacts node) {
        if (node.era() == ReleaseEra.UNKNOWN || !node.isMaster()) {
            return node;
        }
        Command command = Command.readOnly(
                        "framework-look", runner.probeTimeouts().scaleLimits(script(node)), DEADLINE)
                .describedAs("Read the configuration of Open vStorage");
        UnreadableProbes probes = new UnreadableProbes();
        FrameworkConfiguration frameworkConfiguration = runner.runProbe(target, command) instanceof Exited exited
                ? read(exited, node, probes)
                : FrameworkConfiguration.UNKNOWN;
        return node.with(node.vpools(), frameworkConfiguration, probes);
    }

    static String script(NodeFacts node) {
        boolean hasStore = node.era() == ReleaseEra.CONFIG_STORE;
        List<String> names = new ArrayList<>(node.arakoonClusters());
        if (hasStore && !names.contains(Arakoon.STORE)) {
            names.add(Arakoon.STORE);
        }
        return Sections.PRELUDE
                + CLUSTERS
                + "names=" + CommandLine.quote(String.join(" ", names)) + "\n"
                + (hasStore ? FROM_STORE : FROM_FILES)
                + Sections.END;
    }

    /** Returns why the node's list of the members of this Arakoon cluster was not understood, if it was not. */
    public static Optional<String> whyUnreadable(NodeFacts node, String cluster) {
        return Optional.ofNullable(node.unreadable()
                .getOrDefault(Arakoon.UNIT + cluster, node.unreadable().get(WHAT)));
    }

    private static FrameworkConfiguration read(Exited exited, NodeFacts node, UnreadableProbes probes) {
        Sections sections = probes.read(WHAT, () -> Sections.read(WHAT, exited)).orElse(new Sections(List.of()));
        Map<String, List<ArakoonPeer>> clusters = new TreeMap<>();
        for (Section cluster : sections.every("cluster")) {
            String name = cluster.firstLine();
            if (cluster.ok() && OutputLines.withoutNoise(cluster.lines()).size() > 1) {
                // a cluster without a member here is not this node's concern
                UnreadableProbes complaints = node.arakoonClusters().contains(name) ? probes : new UnreadableProbes();
                complaints
                        .read(Arakoon.UNIT + name, () -> peers(name, cluster.lines()))
                        .ifPresent(peers -> clusters.put(name, peers));
            }
        }
        Set<String> outside = new TreeSet<>();
        for (String program : Daemons.NAMES) {
            sections.find(program)
                    .filter(section -> section.lines().contains("false"))
                    .ifPresent(section -> outside.add(program));
        }
        return new FrameworkConfiguration(clusters, outside);
    }

    /** Parses an ini file. The section {@code global} names the members, and each member has a section of its own. */
    private static List<ArakoonPeer> peers(String cluster, List<String> lines) {
        Map<String, String> settings = new TreeMap<>();
        String part = "";
        for (String printed : lines) {
            String line = printed.replaceFirst("\\s[#;].*", "").strip();
            Matcher setting = SETTING.matcher(line);
            if (line.startsWith("[")) {
                part = line.replaceAll("[\\[\\]]", "");
            } else if (setting.matches()) {
                settings.put(part + "/" + setting.group(1), setting.group(2));
            }
        }
        List<ArakoonPeer> peers = new ArrayList<>();
        String members = settings.getOrDefault("global/cluster", "");
        for (String id : members.split("\\s*,\\s*", -1)) {
            if (!id.matches("[\\w.-]+")) {
                throw new UnreadableOutputException(
                        "the configuration of the Arakoon cluster " + cluster,
                        members.isEmpty() ? lines.get(1) : members,
                        "'cluster =' with the names of all members");
            }
            peers.add(new ArakoonPeer(id, settings.getOrDefault(id + "/ip", "")));
        }
        return peers;
    }
}
