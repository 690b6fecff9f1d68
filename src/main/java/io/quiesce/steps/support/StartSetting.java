package io.quiesce.steps.support;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.WrittenDuration;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A start variable of a runbook, other than cluster and reason.
 *
 * @param defaultValue null if the variable is required
 * @param check returns the value to store, or throws {@link RequestRefused}
 */
public record StartSetting(@Nullable String defaultValue, UnaryOperator<String> check) {

    private static final Duration MAX_DRAIN_LIMIT = Duration.ofDays(7);

    /** How long a drain may take before a person is asked. */
    public static final StartSetting DRAIN_LIMIT = new StartSetting("PT30M", StartSetting::drainLimit);

    /** The node that the run is about. */
    public static final StartSetting NODE = new StartSetting(null, UnaryOperator.identity());

    /** The node that the run is about; empty if it is about the whole cluster. */
    public static final StartSetting ANY_NODE = new StartSetting("", UnaryOperator.identity());

    /** Names that the run leaves out, see {@link LeaveOut}; usually none. */
    public static final StartSetting LEAVE_OUT = new StartSetting("", UnaryOperator.identity());

    /** A choice between two values, with {@code usual} as the default. */
    public static StartSetting choice(String name, String one, String other, String usual) {
        return new StartSetting(usual, value -> {
            if (!value.equals(one) && !value.equals(other)) {
                throw RequestRefused.wrong(
                        "%s is '%s', expected %s or %s.".formatted(StartFields.label(name), value, one, other));
            }
            return value;
        });
    }

    private static String drainLimit(String value) {
        Duration limit = WrittenDuration.parse(value.strip())
                .orElseThrow(() -> RequestRefused.wrong("%s is '%s', expected a time such as 30 minutes, 2h or 1:30."
                        .formatted(StartFields.label("drainLimit"), value)));
        if (limit.isNegative() || limit.isZero() || limit.compareTo(MAX_DRAIN_LIMIT) > 0) {
            throw RequestRefused.wrong("%s is '%s', expected 1 second to %d days."
                    .formatted(StartFields.label("drainLimit"), value, MAX_DRAIN_LIMIT.toDays()));
        }
        return limit.toString();
    }
}
