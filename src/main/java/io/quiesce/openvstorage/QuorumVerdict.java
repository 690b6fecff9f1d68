package io.quiesce.openvstorage;

import java.util.List;
import java.util.Set;

/** The decision and the numbers behind it. */
public sealed interface QuorumVerdict {
    /** Returns one count for each Arakoon cluster, sorted by name. */
    List<QuorumGuard.MemberCount> numbers();

    /**
     * The server may be stopped.
     *
     * @param unproved nodes whose members count as healthy, though their Arakoon is too old to say so
     */
    record Allowed(List<QuorumGuard.MemberCount> numbers, Set<String> unproved) implements QuorumVerdict {
        public Allowed {
            numbers = List.copyOf(numbers);
            unproved = Set.copyOf(unproved);
        }
    }

    /** The server must stay on; {@code why} tells the operator the reason in full sentences. */
    record MustStayOn(List<QuorumGuard.MemberCount> numbers, String why) implements QuorumVerdict {
        public MustStayOn {
            numbers = List.copyOf(numbers);
        }
    }
}
