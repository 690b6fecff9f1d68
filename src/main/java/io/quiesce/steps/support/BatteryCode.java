package io.quiesce.steps.support;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** What a plan says about a shutdown for a power failure: its own, or the one before it. */
public enum BatteryCode implements FindingCode {
    STAYS_ON(
            "It stays on until the battery is empty, since commands do not run as root there. Shut it down by hand, and set sudo: true in the inventory."),
    ENGINE_STAYS_ON(
            "Quiesce itself runs on this node, so it is drained but stays on. Shut it down when the run has ended."),
    ACCEPTED("The shutdown for the power failure ({run}) accepted this: {warning}", "run", "warning"),
    SKIPPED(
            "The shutdown for the power failure ({run}) skipped this cluster, so it may have lost power without a clean shutdown.",
            "run");

    private final FindingTemplate template;

    BatteryCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "battery";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == STAYS_ON;
    }
}
