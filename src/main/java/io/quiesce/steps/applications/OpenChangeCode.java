package io.quiesce.steps.applications;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about what earlier runs have changed and not put back. */
public enum OpenChangeCode implements FindingCode {
    STILL_IN_EFFECT("Still in effect from an earlier run: {changes}.", "changes"),
    PATCH_RUNS("A patch that Quiesce started may still be running on this node. Wait for it to finish: a reboot or a"
            + " shutdown could leave packages half installed."),
    PATCH_FAILED(
            "In the run {run}, {failure}. The node may not boot, so check its packages and its kernel first.",
            "run",
            "failure"),
    NOT_IN_INVENTORY(
            "Earlier runs have left changes whose node or application is no longer in the inventory: {changes}. No run will undo them.",
            "changes"),
    COMMAND_RUNS(
            "An earlier run has left a change unfinished: {command}. The node is not rebooted, restarted or shut down until it has ended.",
            "command"),
    SHUTDOWN_SENT(
            "A shutdown was sent to this node, but is not confirmed. The node may still power off, with whatever runs"
                    + " there. Wait until it is off, or reboot it. If it still runs normally {minutes} minutes after"
                    + " the request, this warning ends.",
            "minutes"),
    REBOOT_SENT(
            "A reboot was sent to this node, but is not confirmed. The node may still go down, with whatever runs"
                    + " there. Wait for its reboot, or reboot it by hand. If it still runs normally {minutes}"
                    + " minutes after the request, this warning ends.",
            "minutes");

    private final FindingTemplate template;

    OpenChangeCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "open-change";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == SHUTDOWN_SENT || this == REBOOT_SENT || this == PATCH_FAILED;
    }
}
