package io.quiesce.stacks.vxvm.plan;

import java.util.List;

/** The sentences of {@link JoinProof}. */
final class JoinSentences {

    static final String SAYS_MEMBER = "The node says that it is a member";

    private JoinSentences() {}

    static String cvmFaulted(String reason, String group) {
        return "%sVCS reports the group %s as faulted here until you clear the fault"
                .formatted(reason.isEmpty() ? "" : reason + "; ", group);
    }

    static String cvmDoesNotRun(List<String> witnesses) {
        return SAYS_MEMBER + "; VCS on " + String.join(", ", witnesses) + " says that CVM does not run on it";
    }
}
