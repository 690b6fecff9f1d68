package io.quiesce.stacks.openvstorage.node;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of one Arakoon cluster and their current health.
 *
 * @param name such as {@code ovsdb} or {@code be1-abm}
 * @param master the node that leads a healthy majority; empty if there is none. If no answering member leads, a member
 *     that did not answer is assumed to lead.
 * @param members all members, whether they answer or not, in the order of the inventory
 */
public record ArakoonCluster(String name, Optional<String> master, List<ArakoonMember> members) {

    public ArakoonCluster {
        members = List.copyOf(members);
        if (members.isEmpty()) {
            throw new IllegalArgumentException("the Arakoon cluster " + name + " has no member, expected at least one");
        }
    }

    /** Returns the nodes whose members count as healthy only on the answer to {@code --who-master}. */
    public List<String> unproved() {
        return members.stream()
                .filter(ArakoonMember::healthy)
                .filter(member -> !member.state().map(MemberState::proved).orElse(true))
                .map(ArakoonMember::node)
                .toList();
    }

    public Stream<ArakoonMember> unhealthyMembers() {
        return members.stream().filter(member -> !member.healthy());
    }

    /** Returns the quorum that remains when this node is gone. The node need not be a member. */
    public Quorum quorumWithout(String node) {
        long left = members.stream()
                .filter(member -> member.healthy() && !member.node().equals(node))
                .count();
        return new Quorum(members.size(), (int) left);
    }
}
