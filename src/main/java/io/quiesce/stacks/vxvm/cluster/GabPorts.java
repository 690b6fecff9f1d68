package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of {@code gabconfig -a}: which ports are open, and for which nodes. InfoScale support article 100034056
 * explains the port letters.
 *
 * <p>In a membership, column n shows the last digit of n if the node with LLT id n is a member. Otherwise the column is
 * blank, or a semicolon in every tenth column. The semicolon and the layout from the tenth node on are unconfirmed. Of
 * the other lines, only jeopardy lines are used. Their nodes are not parsed, because their columns are unconfirmed.
 *
 * @param members the LLT ids of the member nodes, by port letter
 * @param jeopardy whether a node has only one heartbeat link left
 */
public record GabPorts(Map<String, Set<Integer>> members, boolean jeopardy) {

    private static final Pattern OWN_LINE = Pattern.compile("Port|membership|jeopardy");
    private static final Pattern PORT = Pattern.compile("Port ([a-z]) gen\\s+[0-9a-f]+ membership ([0-9 ;]+)");
    private static final Pattern REMARK =
            Pattern.compile("\\s*(?:Port [a-z] gen\\s+[0-9a-f]+\\s+)?(?:k_)?(jeopardy|visible)\\b[0-9 ;]*");

    /** GAB is not installed. */
    public static final GabPorts NONE = new GabPorts(Map.of(), false);

    /**
     * The CVM ports, which close when a node leaves. The CFS port f proves nothing, because it stays open until {@code
     * fsclustadm cfsdeinit} is run.
     */
    public static final Set<String> OF_CVM = Set.of("v", "w");

    public GabPorts {
        Map<String, Set<Integer>> copy = new TreeMap<>();
        members.forEach((port, ids) -> copy.put(port, Set.copyOf(ids)));
        members = Map.copyOf(copy);
    }

    public static GabPorts read(List<String> lines) {
        VeritasOutput printed = VeritasOutput.afterBanner("gabconfig -a", lines, OWN_LINE);
        Map<String, Set<Integer>> members = new TreeMap<>();
        boolean jeopardy = false;
        for (String line : printed.linesBelow("GAB Port Memberships")) {
            Matcher port = PORT.matcher(line);
            Matcher remark = REMARK.matcher(line);
            if (port.matches()) {
                if (members.put(port.group(1), ids(printed, line, port.group(2))) != null) {
                    throw printed.refuse(line, "each port once");
                }
            } else if (remark.matches()) {
                jeopardy |= remark.group(1).equals("jeopardy");
            } else {
                throw printed.refuse(line, "'Port a gen 967901 membership 01'");
            }
        }
        return new GabPorts(members, jeopardy);
    }

    private static Set<Integer> ids(VeritasOutput printed, String line, String places) {
        Set<Integer> ids = new TreeSet<>();
        for (int place = 0; place < places.length(); place++) {
            char mark = places.charAt(place);
            if (Character.isDigit(mark)) {
                if (mark - '0' != place % 10) {
                    throw printed.refuse(line, "each node's digit in its own place");
                }
                ids.add(place);
            } else if (mark == ';' && place % 10 != 0) {
                throw printed.refuse(line, "a semicolon in every tenth place only");
            }
        }
        if (ids.isEmpty()) {
            throw printed.refuse(line, "at least one member");
        }
        return ids;
    }
}
