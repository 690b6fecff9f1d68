package io.quiesce.web.live;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.web.control.StartButton;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An open change as the page of a run shows it.
 *
 * @param node empty if it concerns the whole cluster
 * @param run the run that has made it
 * @param repair starts the runbook that puts it back; null if none is known, and for a command that still runs
 */
public record ShownChange(
        String node,
        String kind,
        String phrase,
        String run,
        Instant since,
        @Nullable StartButton repair) {

    static final String WAIT_OR_REBOOT = "Wait until the node has gone down, or reboot it.";

    boolean isFailedPatch() {
        return kind.equals(OpenChange.FAILED_PATCH);
    }

    /** Tells the user how to clear the change. */
    @JsonProperty
    public String advice() {
        return switch (kind) {
            case OpenChange.SHUTDOWN, OpenChange.REBOOT -> WAIT_OR_REBOOT;
            case OpenChange.PATCH, OpenChange.COMMAND -> "Wait until it has ended, then check the cluster again.";
            case OpenChange.FAILED_PATCH -> "Fix the cause, then patch the node again.";
            default ->
                repair == null
                        ? "Undo it by hand, then check the cluster again."
                        : "Run “%s”.".formatted(repair.label());
        };
    }
}
