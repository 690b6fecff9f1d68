package io.quiesce.record.transcript;

import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * What a person answered at a user task, and what that answer covers.
 *
 * @param taskId the engine's id of the answered task
 * @param forceful whether the choice counts only once a second person has confirmed it
 * @param confirmation empty while the second person has not answered, and if they refused
 */
public record Decision(
        String taskId,
        Instant at,
        Question question,
        String choice,
        String person,
        DecisionScope scope,
        boolean forceful,
        Optional<Confirmation> confirmation) {

    public static final String RETRY = "retry";
    public static final String SKIP = "skip";
    public static final String PROCEED = "proceed";

    /** Who confirmed a forceful choice, and at which task. */
    public record Confirmation(String person, String taskId) {}

    /** Whether this choice was made and, if it is forceful, confirmed. */
    public boolean is(String wanted) {
        return choice.equals(wanted) && (!forceful || confirmation.isPresent());
    }

    /** Whether one person made this choice and another confirmed it. */
    public boolean isConfirmed(String wanted) {
        return choice.equals(wanted) && confirmation.isPresent();
    }

    public Optional<String> confirmedBy() {
        return confirmation.map(Confirmation::person);
    }

    public String step() {
        return scope.step();
    }

    public Set<String> objects() {
        return scope.objects();
    }

    public Set<String> unclear() {
        return scope.unclear();
    }

    /** The prefix of an object that stands for an accepted change. A skip with such an object omits no work. */
    public static final String ACCEPTED = "accepted on ";

    /** Whether a person has skipped work, and not only accepted a change. */
    public boolean skipsWork() {
        return is(SKIP) && namesWork(objects());
    }

    /** Whether a skip of these objects omits work. */
    public static boolean namesWork(Collection<String> objects) {
        return objects.stream().noneMatch(object -> object.startsWith(ACCEPTED));
    }

    /** Whether something was forced, skipped or accepted after a failure. */
    public boolean overrides() {
        return forceful ? confirmation.isPresent() : DecisionEvents.OVERRIDING.contains(choice);
    }
}
