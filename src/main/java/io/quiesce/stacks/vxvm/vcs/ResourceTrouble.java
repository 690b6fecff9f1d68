package io.quiesce.stacks.vxvm.vcs;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.AttributeTable;

/**
 * A resource that VCS has given up on, or that has a flag unknown to Quiesce.
 *
 * @param state {@code ADMIN_WAIT}, {@code UNABLE_TO_OFFLINE}, or the unknown flag
 */
public record ResourceTrouble(String resource, String system, String state) {

    public Finding finding() {
        return AttributeTable.isKnownFlag(state)
                ? blocks(resource, VcsCode.GIVEN_UP, system, state)
                : needsConsent(resource, VcsCode.UNKNOWN_FLAG, system, state);
    }

    /** Describes the trouble as a clause for a longer sentence. */
    public String clause() {
        return AttributeTable.isKnownFlag(state)
                ? "VCS needs manual intervention for %s on %s (%s)".formatted(resource, system, state)
                : "VCS says that %s on %s is %s".formatted(resource, system, state);
    }
}
