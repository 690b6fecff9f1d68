package io.quiesce.record.transcript;

import io.quiesce.record.transcript.Decision.Confirmation;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Decisions by olga, for tests of the code that reads them. */
public final class SampleDecisions {

    private SampleDecisions() {}

    public static Decision plain(Question question, String choice, String step, String... objects) {
        DecisionScope scope = new DecisionScope(step, Set.of(objects));
        return new Decision("task", Instant.EPOCH, question, choice, "olga", scope, false, Optional.empty());
    }

    public static Decision atFailure(String choice, String step, String... objects) {
        return plain(Question.RESOLVE_FAILURE, choice, step, objects);
    }

    public static Decision atWait(String choice, String step, String... objects) {
        return plain(Question.LONG_WAIT, choice, step, objects);
    }

    /** The same choice as a forceful one that arno confirmed. */
    public static Decision confirmed(Decision choice) {
        return forceful(choice, Optional.of(new Confirmation("arno", "second task")));
    }

    /** The same choice as a forceful one that nobody confirmed. */
    public static Decision unconfirmed(Decision choice) {
        return forceful(choice, Optional.empty());
    }

    private static Decision forceful(Decision made, Optional<Confirmation> second) {
        return new Decision(
                made.taskId(), made.at(), made.question(), made.choice(), made.person(), made.scope(), true, second);
    }
}
