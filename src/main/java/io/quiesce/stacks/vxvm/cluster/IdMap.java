package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of {@code vxclustadm nidmap}: the nodes that this node knows, with their ids. The Veritas Volume Manager
 * 5.1 SP1 Administrator's Guide has a sample. Unknown states are rejected: a truncated word must not read as "has left".
 *
 * @param entries one for each line; empty when the node is out of the cluster and has no mapping
 */
public record IdMap(List<MappedNode> entries) {

    private static final Pattern OWN_LINE = Pattern.compile("Nid|Joined|(?i:out of cluster)|\\s\\d+\\s+\\d+\\s");
    private static final String OUT = "Out of cluster: No mapping information available";
    private static final Pattern HEADER = Pattern.compile("\\s*Name\\s+CVM Nid\\s+CM Nid\\s+State(?:\\s.*)?");
    private static final Pattern ROW =
            Pattern.compile("\\s*([A-Za-z0-9][A-Za-z0-9._-]*)\\s+(\\d{1,4})\\s+(\\d{1,4})\\s+"
                    + "(Joined: (?:Master|Slave|Primary|Secondary)|(?i:Out of cluster))(?:\\s.*)?");

    public IdMap {
        entries = List.copyOf(entries);
    }

    public static IdMap read(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner("vxclustadm nidmap", lines, OWN_LINE);
        List<String> filled = printed.filledLines();
        if (filled.size() == 1 && filled.get(0).strip().equals(OUT)) {
            return new IdMap(List.of());
        }
        if (filled.size() < 2 || !HEADER.matcher(filled.get(0)).matches()) {
            throw printed.lacks("'Name CVM Nid CM Nid State' and a row for each node, or '" + OUT + "'");
        }
        List<MappedNode> entries = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String line : filled.subList(1, filled.size())) {
            Matcher row = printed.match(
                    ROW, line, "a name, two ids and 'Joined: Master', 'Joined: Slave' or 'Out of Cluster'");
            MappedNode node = new MappedNode(
                    row.group(1), Integer.parseInt(row.group(2)), Integer.parseInt(row.group(3)), row.group(4));
            if (!seen.add(node.host())
                    || !seen.add("cm " + node.monitorId())
                    || (node.isJoined() && !seen.add("cvm " + node.cvmId()))) {
                throw printed.refuse(line, "each name and each id once");
            }
            entries.add(node);
        }
        return new IdMap(entries);
    }

    public Optional<MappedNode> findByHost(String host) {
        return entries.stream().filter(entry -> entry.host().equals(host)).findFirst();
    }

    /** A node that is out keeps its last CVM id, which a member may have taken since. The id then means the member. */
    List<MappedNode> findByCvmId(int cvmId) {
        List<MappedNode> members =
                joined().stream().filter(entry -> entry.cvmId() == cvmId).toList();
        return members.isEmpty()
                ? entries.stream().filter(entry -> entry.cvmId() == cvmId).toList()
                : members;
    }

    public List<MappedNode> joined() {
        return entries.stream().filter(MappedNode::isJoined).toList();
    }
}
