package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code vxclustadm -v nodestate} in both layouts. The indexed layout is in the Veritas Volume Manager 5.1 SP1
 * Administrator's Guide.
 *
 * <p>The first {@code state:} line is the node's state. A second one means that the master role is being handed on. A
 * member with a {@code reconfig:} line does not count as quiet either. A member must print every mask and the sequence
 * number, so that truncated output cannot read as quiet. The short form without {@code -v} is therefore accepted
 * only from a non-member. Fields that no decision needs are ignored.
 *
 * <p>Bit n of a mask is the node with the CVM id n. In the indexed layout each mask holds 32 nodes, so bit n of mask i
 * is the node 32 i + n. This is inferred, not documented.
 */
public final class NodeState {

    private static final Pattern OWN_LINE = Pattern.compile("(?:state|reason|reconfig):|^\\s*\\S+=\\S+\\s*$");
    private static final Pattern STATEMENT = Pattern.compile("\\s*([a-z][a-z_ ]*):\\s+(\\S|\\S.*\\S)\\s*");
    private static final Pattern FIELD = Pattern.compile("\\s*(\\w+(?:\\[\\d{1,2}])?)=(.*?)\\s*");
    private static final Pattern ID = Pattern.compile("-?\\d{1,4}");
    private static final Pattern HEX = Pattern.compile("0x[0-9a-f]{1,16}");
    private static final Pattern INDEXED_MASK = Pattern.compile("0x[0-9a-f]{1,8}");
    private static final List<String> MASKS = List.of("members", "joiners", "leavers");
    private static final Set<String> IDS = Set.of("nodeId", "masterId");
    private static final String SEQUENCE = "reconfig_seqnum";
    private static final String SWITCHING = "master switching in progress";
    private static final int NODES_PER_MASK = 32;

    private final VeritasOutput printed;
    private final List<String> states = new ArrayList<>();
    private final Map<String, String> statements = new LinkedHashMap<>();
    private final Map<String, String> fields = new LinkedHashMap<>();

    private NodeState(VeritasOutput printed) {
        this.printed = printed;
    }

    /** @throws io.quiesce.core.command.UnreadableOutputException if the output is incomplete or in an unknown format */
    public static Membership read(List<String> lines) {
        NodeState state = new NodeState(VeritasOutput.afterBanner("vxclustadm -v nodestate", lines, OWN_LINE));
        state.printed.filledLines().forEach(state::take);
        return state.membership();
    }

    public static boolean saysFencingIsOff(List<String> lines) {
        return lines.stream().anyMatch(line -> line.strip().equals("vxfen=off"));
    }

    private void take(String line) {
        Matcher statement = STATEMENT.matcher(line);
        if (statement.matches()) {
            if (statement.group(1).equals("state")) {
                states.add(statement.group(2));
            } else if (statements.put(statement.group(1), statement.group(2)) != null) {
                throw printed.refuse(line, "one '" + statement.group(1) + ":' only");
            }
            return;
        }
        Matcher field = FIELD.matcher(line);
        if (!field.matches()) {
            throw printed.refuse(line, "'state: …', 'reason: …', 'reconfig: …' or a field such as 'members=0xf'");
        }
        String name = field.group(1);
        boolean isNeeded =
                IDS.contains(name) || name.equals(SEQUENCE) || MASKS.contains(name.replaceFirst("\\[.*", ""));
        if (isNeeded && fields.put(name, field.group(2)) != null) {
            throw printed.refuse(line, "one '" + field.group(1) + "' only");
        }
    }

    private Membership membership() {
        MembershipState state = state();
        String reason = statements.getOrDefault("reason", "");
        boolean switchingMaster =
                states.size() > 1 || (state == MembershipState.MEMBER && statements.containsKey("reconfig"));
        if (state == MembershipState.OUT && listsMembers()) {
            throw printed.lacks("no members from a node that is out of the cluster");
        }
        if (state == MembershipState.OUT || (state != MembershipState.MEMBER && !fields.containsKey(SEQUENCE))) {
            return Membership.withoutIds(state, reason, switchingMaster);
        }
        return detailedMembership(state, reason, switchingMaster);
    }

    private boolean listsMembers() {
        return fields.entrySet().stream()
                .anyMatch(field -> field.getKey().startsWith("members")
                        && !field.getValue().matches("(?:0x)?0+"));
    }

    private Membership detailedMembership(MembershipState state, String reason, boolean switchingMaster) {
        Set<Integer> members = mask("members");
        Set<Integer> joiners = mask("joiners");
        Set<Integer> leavers = mask("leavers");
        OptionalInt nodeId = id("nodeId");
        OptionalInt masterId = id("masterId");

        if (state == MembershipState.MEMBER && (nodeId.isEmpty() || !members.contains(nodeId.getAsInt()))) {
            throw printed.lacks("the node itself among the members");
        }
        String sequence = field(SEQUENCE, HEX);
        return new Membership(state, reason, nodeId, masterId, members, joiners, leavers, sequence, switchingMaster);
    }

    private MembershipState state() {
        if (states.isEmpty()
                || states.size() > 2
                || (states.size() == 2 && !states.get(1).equals(SWITCHING))) {
            throw printed.lacks("'state: …' once, and 'state: " + SWITCHING + "' after it at most");
        }
        return switch (states.get(0)) {
            case "cluster member" -> MembershipState.MEMBER;
            case "joining" -> MembershipState.JOINING;
            case "cluster aborting" -> MembershipState.ABORTING;
            case "out of cluster" -> MembershipState.OUT;
            default ->
                throw printed.refuse(
                        "state: " + states.get(0), "cluster member, joining, cluster aborting or out of cluster");
        };
    }

    private String field(String name, Pattern form) {
        String value = fields.get(name);
        if (value == null) {
            throw printed.lacks(name + "=…");
        }
        if (!form.matcher(value).matches()) {
            throw printed.refuse(name + "=" + value, "a number of the form " + form);
        }
        return value;
    }

    private OptionalInt id(String name) {
        int id = Integer.parseInt(field(name, ID));
        return id < 0 ? OptionalInt.empty() : OptionalInt.of(id);
    }

    private Set<Integer> mask(String name) {

        Set<Integer> ids = new TreeSet<>();
        if (fields.containsKey(name)) {
            if (fields.keySet().stream().anyMatch(key -> key.indexOf('[') >= 0)) {
                throw printed.lacks("masks either with or without an index");
            }
            addBits(ids, field(name, HEX), 0);
            return ids;
        }
        for (int index = 0; index < maskCount(); index++) {
            addBits(ids, field(name + "[" + index + "]", INDEXED_MASK), index);
        }
        return ids;
    }

    /** Returns the expected number of masks of each kind. It is at least one, so that a missing mask is reported. */
    private int maskCount() {
        return fields.keySet().stream()
                .filter(key -> key.contains("["))
                .mapToInt(key -> Integer.parseInt(key.replaceAll("\\D", "")) + 1)
                .max()
                .orElse(1);
    }

    private static void addBits(Set<Integer> ids, String hex, int index) {
        long bits = Long.parseUnsignedLong(hex.substring(2), 16);
        for (int bit = 0; bit < Long.SIZE; bit++) {
            if ((bits >>> bit & 1) == 1) {
                ids.add(NODES_PER_MASK * index + bit);
            }
        }
    }
}
