package io.quiesce.openvstorage;

import io.quiesce.openvstorage.QuorumGuard.MemberCount;
import java.util.List;
import java.util.Set;

/** Whether Arakoon can do without a server, and the numbers behind that. */
public sealed interface QuorumVerdict {
    /** Returns one count for each Arakoon cluster, sorted by name. */
    List<MemberCount> numbers();

    /**
     * The server may be stopped.
     *
     * @param unproved nodes whose members count as healthy, though their Arakoon is too old to say so
     */
    record Allowed(List<MemberCount> numbers, Set<String> unproved) implements QuorumVerdict {
        public Allowed {
            numbers = List.copyOf(numbers);
            unproved = Set.copyOf(unproved);
        }
    }

    /** The server must stay on; {@code why} tells the operator the reason in full sentences. */
    record MustStayOn(List<MemberCount> numbers, String why) implements QuorumVerdict {
        public MustStayOn {
            numbers = List.copyOf(numbers);
        }
    }
}
