package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code cfscluster status}, which prints one table row or one block per node. Ignores the mounts in a block. An
 * unconfigured cluster prints V-35-41, with or without the table. Each node needs its name and both states, in order.
 * Unknown states are rejected, because a truncated word must not read as "CVM is not running".
 *
 * <p>Output that is cut off between two nodes looks complete. The caller must therefore compare the nodes with a list
 * from another source.
 */
public final class CfsCluster {

    public static final String PROGRAM = "cfscluster status";

    private static final String NOT_CONFIGURED = "Error: V-35-41: Cluster not configured for data sharing application";
    private static final String NAME = "([A-Za-z0-9][A-Za-z0-9._-]*)";
    private static final String STATE = "(running|not-running)";
    private static final Pattern HEADER = Pattern.compile("\\s*NODE\\s+CLUSTER MANAGER STATE\\s+CVM STATE\\s*");
    private static final Pattern ROW = Pattern.compile("\\s*" + NAME + "\\s+" + STATE + "\\s+" + STATE + "\\s*");
    private static final Pattern NODE = field("Node", NAME);
    private static final Pattern MANAGER = field("Cluster Manager", STATE);
    private static final Pattern CVM = field("CVM state", STATE);
    private static final Pattern MOUNTS = Pattern.compile("\\s*(?:No mount point registered with cluster configuration"
            + "|MOUNT POINT\\s+(?:TYPE\\s+)?SHARED VOLUME\\s+DISK GROUP\\s+STATUS"
            + "|/\\S.*\\s(?:NOT )?MOUNTED)\\s*");
    private static final String RUNNING = "running";

    private final VeritasOutput printed;
    private final List<CfsNode> entries = new ArrayList<>();

    private CfsCluster(VeritasOutput printed) {
        this.printed = printed;
    }

    private static Pattern field(String name, String value) {
        return Pattern.compile("\\s*" + name + "\\s+:\\s+" + value + "\\s*");
    }

    /** @throws io.quiesce.core.command.Unreadable if the output is empty, incomplete or in an unknown format */
    public static CfsStatus read(List<String> lines) {
        VeritasOutput printed = VeritasOutput.ascii(PROGRAM, lines);
        List<String> nodes = new ArrayList<>(printed.filledLines());
        boolean configured = !nodes.removeIf(CfsCluster::isRefusal);
        if (nodes.isEmpty() && !configured) {
            return new CfsStatus(false, List.of());
        }
        CfsCluster cluster = new CfsCluster(printed);
        if (!nodes.isEmpty() && HEADER.matcher(nodes.get(0)).matches()) {
            nodes.subList(1, nodes.size()).forEach(cluster::readRow);
        } else {
            cluster.readBlocks(nodes.iterator());
        }
        if (cluster.entries.isEmpty()) {
            throw printed.lacks("a table or blocks with at least one node, or '" + NOT_CONFIGURED + "'");
        }
        return new CfsStatus(configured, cluster.entries);
    }

    /** Whether the output contains the error V-35-41. The exit code that comes with this error is not known. */
    public static boolean saysNotConfigured(List<String> lines) {
        return lines.stream().anyMatch(CfsCluster::isRefusal);
    }

    private static boolean isRefusal(String line) {
        return line.strip().equals(NOT_CONFIGURED);
    }

    private void readRow(String line) {
        Matcher row = printed.match(ROW, line, "a node with 'running' or 'not-running' twice");
        add(line, row.group(1), row.group(2), row.group(3));
    }

    private void readBlocks(Iterator<String> lines) {
        while (lines.hasNext()) {
            String line = lines.next();
            if (!entries.isEmpty() && MOUNTS.matcher(line).matches()) {
                continue;
            }
            String node = printed.match(NODE, line, "'Node : …', or the mounts of the node before")
                    .group(1);
            String manager = next(lines, MANAGER, "'Cluster Manager : running' or 'not-running'");
            add(line, node, manager, next(lines, CVM, "'CVM state : running' or 'not-running'"));
        }
    }

    private String next(Iterator<String> lines, Pattern field, String expected) {
        if (!lines.hasNext()) {
            throw printed.lacks(expected + " of the last node");
        }
        return printed.match(field, lines.next(), expected).group(1);
    }

    private void add(String line, String host, String manager, String cvm) {
        if (entries.stream().anyMatch(entry -> entry.host().equals(host))) {
            throw printed.refuse(line, "each node once");
        }
        entries.add(new CfsNode(host, manager.equals(RUNNING), cvm.equals(RUNNING)));
    }
}
