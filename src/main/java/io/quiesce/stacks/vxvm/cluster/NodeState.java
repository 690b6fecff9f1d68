package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * member with a {@code reconfig:} line does not count as quiet either. A member must print every mask and the fields
 * after them, so that truncated output cannot read as quiet. The short form without {@code -v} is therefore accepted
 * only from a non-member.
 *
 * <p>Bit n of a mask is the node with the CVM id n. In the indexed layout each mask holds 32 nodes, so bit n of mask i
 * is the node 32 i + n. This is inferred, not documented.
 */
public final class NodeState {

    private static final Pattern STATEMENT = Pattern.compile("\\s*(state|reason|reconfig):\\s+(\\S|\\S.*\\S)\\s*");
    private static final Pattern FIELD = Pattern.compile("\\s*([A-Za-z_]+(?:\\[\\d{1,2}])?)=(\\S+)\\s*");
    private static final Pattern ID = Pattern.compile("-?\\d{1,4}");
    private static final Pattern HEX = Pattern.compile("0x[0-9a-f]{1,16}");
    private static final List<String> MASKS = List.of("members", "joiners", "leavers");
    private static final Set<String> IDS = Set.of("nodeId", "masterId", "neighborId");
    private static final Set<String> LAST_FIELDS = Set.of("reconfig_seqnum", "vxfen");
    private static final String SWITCHING = "master switching in progress";
    private static final int NODES_PER_MASK = 32;

    private final VeritasOutput printed;
    private final List<String> states = new ArrayList<>();
    private final Map<String, String> statements = new LinkedHashMap<>();
    private final Map<String, String> fields = new LinkedHashMap<>();

    private NodeState(VeritasOutput printed) {
        this.printed = printed;
    }

    /** @throws io.quiesce.core.command.Unreadable if the output is incomplete or in an unknown format */
    public static Membership read(List<String> lines) {
        NodeState state = new NodeState(VeritasOutput.ascii("vxclustadm -v nodestate", lines));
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
        if (!field.matches() || !isKnown(field.group(1), field.group(2))) {
            throw printed.refuse(line, "'state: …', 'reason: …', 'reconfig: …' or a field such as 'members=0xf'");
        }
        if (fields.put(field.group(1), field.group(2)) != null) {
            throw printed.refuse(line, "one '" + field.group(1) + "' only");
        }
    }

    private static boolean isKnown(String name, String value) {
        int bracket = name.indexOf('[');
        String plain = bracket < 0 ? name : name.substring(0, bracket);
        if (MASKS.contains(plain)) {
            // an indexed mask has 32 bits
            return HEX.matcher(value).matches() && (bracket < 0 || value.length() <= 10);
        }
        return (IDS.contains(name) && ID.matcher(value).matches())
                || (name.equals("reconfig_seqnum") && HEX.matcher(value).matches())
                || (name.equals("vxfen") && value.matches("[a-z]+"));
    }

    private Membership membership() {
        MembershipState state = state();
        String reason = statements.getOrDefault("reason", "");
        boolean switchingMaster =
                states.size() > 1 || (state == MembershipState.MEMBER && statements.containsKey("reconfig"));
        if (state != MembershipState.MEMBER && fields.isEmpty()) {
            return Membership.withoutIds(state, reason, switchingMaster);
        }
        return detailedMembership(state, reason, switchingMaster);
    }

    private Membership detailedMembership(MembershipState state, String reason, boolean switchingMaster) {
        Set<Integer> members = mask("members");
        Set<Integer> joiners = mask("joiners");
        Set<Integer> leavers = mask("leavers");
        OptionalInt nodeId = id("nodeId");
        OptionalInt masterId = id("masterId");
        if (!fields.keySet().containsAll(LAST_FIELDS)) {
            throw printed.lacks("reconfig_seqnum=… and vxfen=…");
        }
        if (state == MembershipState.OUT && !(members.isEmpty() && joiners.isEmpty() && leavers.isEmpty())) {
            throw printed.lacks("no members from a node that is out of the cluster");
        }
        if (state == MembershipState.MEMBER && (nodeId.isEmpty() || !members.contains(nodeId.getAsInt()))) {
            throw printed.lacks("the node itself among the members");
        }
        String sequence = fields.getOrDefault("reconfig_seqnum", "");
        return state == MembershipState.OUT
                ? Membership.withoutIds(state, reason, switchingMaster)
                : new Membership(state, reason, nodeId, masterId, members, joiners, leavers, sequence, switchingMaster);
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

    private String field(String name) {
        return Optional.ofNullable(fields.get(name)).orElseThrow(() -> printed.lacks(name + "=…"));
    }

    private OptionalInt id(String name) {
        int id = Integer.parseInt(field(name));
        return id < 0 ? OptionalInt.empty() : OptionalInt.of(id);
    }

    private Set<Integer> mask(String name) {
        String whole = fields.get(name);
        Set<Integer> ids = new TreeSet<>();
        if (whole != null) {
            if (fields.keySet().stream().anyMatch(key -> key.indexOf('[') >= 0)) {
                throw printed.lacks("masks either with or without an index");
            }
            addBits(ids, whole, 0);
            return ids;
        }
        for (int index = 0; index < maskCount(); index++) {
            addBits(ids, field(name + "[" + index + "]"), index);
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
