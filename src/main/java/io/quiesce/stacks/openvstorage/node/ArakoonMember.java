package io.quiesce.stacks.openvstorage.node;

import java.util.Optional;

/**
 * One member of an Arakoon cluster, and its health.
 *
 * @param trouble why it is not healthy, as the end of a sentence; empty when it is healthy
 * @param state the state that the member reported; empty if it gave no answer
 */
public record ArakoonMember(String node, Optional<String> trouble, Optional<MemberState> state) {
    public boolean healthy() {
        return trouble.isEmpty();
    }

    public String troubleSentence() {
        return node + " " + trouble.orElseThrow();
    }
}
