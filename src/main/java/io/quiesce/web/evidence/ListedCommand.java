package io.quiesce.web.evidence;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.record.transcript.Reattachment;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One command line on one node.
 *
 * @param stepName the step's label in the diagram
 * @param instance the process instance whose step sent it; null if that is not recorded
 * @param cancelled whether Quiesce stopped waiting for it; its effect is unknown
 * @param change whether it may have changed something; false for a read-only command and a query to a BMC
 * @param name what it does, in words; null in rows from before V79
 * @param sentence the first comment line of its script; null if it ran none
 * @param input its standard input, or its script with the files that it uses; null if it has neither
 * @param millis how long it took; null while it is not over
 * @param outcome how it ended; null while it is not known
 * @param exit the exit code, if it answered with one
 * @param reattached each time that Quiesce found its way back to the change, the earliest first
 */
public record ListedCommand(
        long no,
        String step,
        String stepName,
        @Nullable String instance,
        String node,
        String kind,
        boolean change,
        String line,
        @JsonInclude(NON_NULL) @Nullable String name,
        @Nullable String sentence,
        @Nullable InputDigest input,
        String person,
        Instant sent,
        @Nullable Instant ended,
        @Nullable Long millis,
        @Nullable String outcome,
        @Nullable Integer exit,
        boolean cancelled,
        String detail,
        @Nullable ListedOutput out,
        @Nullable ListedOutput err,
        @JsonInclude(NON_EMPTY) List<Reattachment> reattached) {

    boolean isRunningChange() {
        return change && outcome == null;
    }

    ListedCommand withDetails(@Nullable ListedOutput out, @Nullable ListedOutput err, List<Reattachment> reattached) {
        return new ListedCommand(
                no,
                step,
                stepName,
                instance,
                node,
                kind,
                change,
                line,
                name,
                sentence,
                input,
                person,
                sent,
                ended,
                millis,
                outcome,
                exit,
                cancelled,
                detail,
                out,
                err,
                reattached);
    }
}
