package io.quiesce.web.live;

import io.quiesce.web.control.StartButton;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The summary above a plan that waits for its approval, or that a plan-only run has made.
 *
 * @param headline such as {@code Cannot stop ce-2 while ce-1 is off.}
 * @param powersOff the nodes that the plan powers off
 * @param powersOn the nodes that it powers on
 * @param remedies the remedies of the pre-flight checks that can be started, the worst check's first
 * @param lastTime how long the last comparable run took, as a sentence; empty if there was none
 * @param again makes a new plan with the same values; null if this run cannot be repeated
 */
public record PlanVerdict(
        boolean blocked,
        String headline,
        Instant madeAt,
        List<String> powersOff,
        List<String> powersOn,
        List<OfferedRemedy> remedies,
        String lastTime,
        @Nullable StartButton again) {

    /** The button for the remedy of the check with this name and subject. */
    public record OfferedRemedy(String check, String subject, boolean blocks, StartButton button) {}

    public PlanVerdict {
        powersOff = List.copyOf(powersOff);
        powersOn = List.copyOf(powersOn);
        remedies = List.copyOf(remedies);
    }

    /** For the child of a series. The series keeps the cluster lock, so no other run could start. */
    PlanVerdict withoutButtons() {
        return new PlanVerdict(blocked, headline, madeAt, powersOff, powersOn, List.of(), lastTime, null);
    }

    Optional<StartButton> remedyOfBlock() {
        return remedies.stream()
                .filter(OfferedRemedy::blocks)
                .map(OfferedRemedy::button)
                .findFirst();
    }

    /**
     * @param action what the runbook does, such as {@code Stop ce-2}; empty if its diagram does not say
     * @param title the runbook's name with its place, used without an action
     * @param nodeOff a node that is off, and that the remedy would start
     */
    static String blockedHeadline(Optional<String> action, String title, @Nullable String nodeOff) {
        String because = nodeOff == null ? "." : " while %s is off.".formatted(nodeOff);
        return action.map(text -> "Cannot " + text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1))
                        .orElse(title + " is blocked")
                + because;
    }
}
