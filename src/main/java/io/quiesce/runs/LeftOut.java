package io.quiesce.runs;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A decision to go on although a step had work left.
 *
 * @param instance the process instance that asked the question
 * @param activity the id of the user task in the diagram
 * @param what the remaining amount, such as {@code 3 volumes}; empty if it was not counted
 * @param person who answered; the second person if two had to agree
 */
record LeftOut(String instance, String activity, Treatment way, String what, String person) {

    /** The decision about the remaining work. */
    enum Treatment {
        /** The work was skipped. */
        leftOut,
        /** The work was done by force. */
        forced,
        /** The problems were accepted as they are. */
        accepted;

        static final String CONFIRM = "confirm";

        private static final Set<String> GOES_ON = Set.of("proceed", "skip");

        private static final String CONFIRM_FORCE = "Task_ConfirmForce";
        private static final Set<String> ABOUT_PROBLEMS = Set.of("Task_ResolveServices", "Task_ReviewDifferences");

        /**
         * Classifies an answer. A question is identified by the id that its task had in the first release.
         *
         * @param before the previous answer, which names the action that a second person confirms
         * @param next the following question; if it asks a second person to confirm, only that answer counts
         * @return empty if the answer leaves nothing out
         */
        static Optional<Treatment> of(String question, String choice, @Nullable String before, @Nullable String next) {
            if (CONFIRM_FORCE.equals(next)) {
                return Optional.empty();
            }
            if (question.equals(CONFIRM_FORCE) && choice.equals(CONFIRM)) {
                return Optional.of(before != null && GOES_ON.contains(before) ? leftOut : forced);
            }
            return switch (choice) {
                case "skip" -> Optional.of(leftOut);
                case "accept" -> ABOUT_PROBLEMS.contains(question) ? Optional.of(accepted) : Optional.empty();
                default -> Optional.empty();
            };
        }
    }
}
