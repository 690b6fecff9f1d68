package io.quiesce.steps.drawn;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.CommandResult.Exited;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a diagram expects its command to end, and which answer it keeps. Pure.
 *
 * @param raises whether any other result fails the step; if false, the result is only noted
 * @param keepAs the name under which the answer is stored, if it is stored
 */
record ExpectedResult(Set<Integer> exitCodes, boolean raises, AnswerFormat answer, Optional<String> keepAs) {

    /** The capacity of an engine variable, in characters. */
    private static final int MAX_ANSWER = 4000;

    /** The character that the runner puts in place of invalid bytes. */
    private static final char NOT_UTF_8 = '\uFFFD';

    /**
     * Extracts the values to store. Without {@code keepAs} it returns none, however long the answer is.
     *
     * @throws IllegalArgumentException if the answer is unreadable or too long; the message ends a sentence
     */
    List<String> valuesToKeep(Exited exited) {
        if (keepAs.isEmpty()) {
            return List.of();
        }
        List<String> values = answer.extract(exited).values();
        if (values.stream().anyMatch(value -> value.indexOf(NOT_UTF_8) >= 0)) {
            throw new IllegalArgumentException("its answer is not UTF-8, so a later command would get another text");
        }
        if (values.stream().anyMatch(value -> value.contains(SecretMask.MASKED))) {
            throw new IllegalArgumentException("its answer may hold a secret and is masked, so it cannot be kept");
        }
        int length = String.join(" ", values).length();
        if (length > MAX_ANSWER) {
            throw new IllegalArgumentException(
                    "its answer has %d characters, expected %d at the most".formatted(length, MAX_ANSWER));
        }
        return values;
    }
}
