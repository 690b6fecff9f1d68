package io.quiesce.steps.machines;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the BMCs of a cluster. */
public enum BmcCode implements FindingCode {
    CANNOT_TELL_OFF(
            "The BMC at {address} belongs to {owner}. Whether this node is off, it cannot tell.", "address", "owner"),
    WRONG_IN_INVENTORY("The BMC at {address} belongs to {owner}. Correct the inventory.", "address", "owner"),
    UNPROVED(
            "Nothing proves yet that the BMCs of {unproved} are their own. A person has to cut the power"
                    + " there. Proved: {proved?none}.",
            "unproved",
            "proved"),
    ALL_PROVED("Every BMC is proved to be that of its node."),
    SILENT_BEFORE_SHUTDOWN(
            "The BMC at {address} tells nothing: {reason}. So it cannot tell whether the node is off, nor"
                    + " switch it on again.",
            "address",
            "reason"),
    SILENT_BEFORE_RESTART(
            "The BMC at {address} tells nothing: {reason}. So a person has to switch the node on.",
            "address",
            "reason"),
    CONTRADICTED(
            "{node} answers, and the BMC at {address} says that it is off. So this is the BMC of"
                    + " {owner?another machine}. Correct the inventory.",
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
