package io.quiesce.run.lock;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The reboot of one node by one run. A text is empty as long as it is not known.
 *
 * @param patched whether the patch command has succeeded
 * @param awaitsInit whether to wait for the init system after the reboot; true if it reported a finished boot before
 * @param requestedAt when the reboot command was sent; null before that
 * @param closedBy the work item that finished the reboot step; a later one starts another reboot
 */
public record NodeReboot(
        String runId,
        String node,
        State state,
        boolean patched,
        String kernelBefore,
        String bootBefore,
        boolean awaitsInit,
        @Nullable Instant requestedAt,
        String kernelAfter,
        String bootAfter,
        String closedBy) {

    /** How far the reboot is. */
    public enum State {
        PLANNED,
        /** The command may have been sent. From now on, any new boot counts as the reboot. */
        REQUESTED,
        /** The node has run the command, so it is never sent again. */
        ACCEPTED,
        REBOOTED,
        /** The node said that it needs no reboot. */
        NOT_NEEDED
    }

    public NodeReboot {
        kernelBefore = ColumnText.cut(kernelBefore);
        bootBefore = ColumnText.cut(bootBefore);
        kernelAfter = ColumnText.cut(kernelAfter);
        bootAfter = ColumnText.cut(bootAfter);
    }

    public static NodeReboot planned(String runId, String node, String kernel, String boot) {
        return new NodeReboot(runId, node, State.PLANNED, false, kernel, boot, false, null, "", "", "");
    }

    public boolean isOver() {
        return state == State.REBOOTED || state == State.NOT_NEEDED;
    }

    /** Whether the reboot command may have reached the node. */
    public boolean wasRequested() {
        return state != State.PLANNED && state != State.NOT_NEEDED;
    }

    public NodeReboot asPatched() {
        return new NodeReboot(
                runId,
                node,
                state,
                true,
                kernelBefore,
                bootBefore,
                awaitsInit,
                requestedAt,
                kernelAfter,
                bootAfter,
                closedBy);
    }

    public NodeReboot requested(String kernel, String boot, boolean withInit, Instant now) {
        return new NodeReboot(runId, node, State.REQUESTED, patched, kernel, boot, withInit, now, "", "", "");
    }

    /** Returns the reboot as not yet requested, after the node has reported that it did nothing. */
    public NodeReboot withdrawn() {
        return new NodeReboot(runId, node, State.PLANNED, patched, kernelBefore, bootBefore, false, null, "", "", "");
    }

    public NodeReboot accepted(Instant now) {
        return new NodeReboot(
                runId, node, State.ACCEPTED, patched, kernelBefore, bootBefore, awaitsInit, now, "", "", "");
    }

    public NodeReboot rebooted(String kernel, String boot) {
        return new NodeReboot(
                runId,
                node,
                State.REBOOTED,
                patched,
                kernelBefore,
                bootBefore,
                awaitsInit,
                requestedAt,
                kernel,
                boot,
                "");
    }

    public NodeReboot notNeeded(String kernel, String boot) {
        return new NodeReboot(runId, node, State.NOT_NEEDED, patched, kernel, boot, false, null, kernel, boot, "");
    }
}
