package io.quiesce.steps.machines;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the BMCs of a cluster. */
public enum BmcCode implements FindingCode {
    CANNOT_TELL_OFF(
            "The controller at {address} belongs to {owner}. Whether this node is off, it cannot tell.",
            "address",
            "owner"),
    WRONG_IN_INVENTORY("The controller at {address} belongs to {owner}. Correct the inventory.", "address", "owner"),
    UNPROVED(
            "Nothing proves yet that the controllers of {unproved} are their own. A person has to cut the power"
                    + " there. Proved: {proved?none}.",
            "unproved",
            "proved"),
    ALL_PROVED("Every controller is proved to be that of its node."),
    SILENT_BEFORE_SHUTDOWN(
            "The controller at {address} tells nothing: {reason}. So it cannot tell whether the node is off, nor"
                    + " switch it on again.",
            "address",
            "reason"),
    SILENT_BEFORE_RESTART(
            "The controller at {address} tells nothing: {reason}. So a person has to switch the node on.",
            "address",
            "reason"),
    CONTRADICTED(
            "{node} answers, and the controller at {address} says that it is off. So this is the controller of"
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
