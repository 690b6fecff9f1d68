package io.quiesce.steps.machines;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the BMCs of a cluster. */
public enum BmcCode implements FindingCode {
    CANNOT_TELL_OFF(
            "The BMC at {address} belongs to {owner}. It cannot report whether this node is off.", "address", "owner"),
    WRONG_IN_INVENTORY("The BMC at {address} belongs to {owner}. Correct the inventory.", "address", "owner"),
    UNPROVED(
            "BMCs not yet verified: {unproved}. A forced power-off there must be done manually. Verified:"
                    + " {proved?none}.",
            "unproved",
            "proved"),
    ALL_PROVED("BMCs verified."),
    SILENT_BEFORE_SHUTDOWN(
            "The BMC at {address} cannot be queried: {reason}. Quiesce can neither confirm that the node is off nor"
                    + " power it on again.",
            "address",
            "reason"),
    SILENT_BEFORE_RESTART(
            "The BMC at {address} cannot be queried: {reason}. If the node is off, you must power it on manually.",
            "address",
            "reason"),
    CONTRADICTED(
            "{node} answers, but the BMC at {address} says that it is off. So this is the BMC of {owner?another"
                    + " machine}. Correct the inventory.",
            "node",
            "address",
            "owner");

    private final FindingTemplate template;

    BmcCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "bmc";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
