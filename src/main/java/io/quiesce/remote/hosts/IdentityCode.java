package io.quiesce.remote.hosts;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about which machine answers at the address of a node. */
public enum IdentityCode implements FindingCode {
    NO_ID("The node cannot be identified: neither /etc/openvstorage_id nor /etc/machine-id can be read."),
    NO_BOOT_ID("The node has no /proc/sys/kernel/random/boot_id, so its reboot cannot be verified."),
    ENGINE_HOST("Quiesce itself runs on this node; it would switch itself off."),
    SAME_MACHINE("These nodes are the same machine: each is {machine}.", "machine"),
    NAME_OF_OTHER_NODE(
            "The machine at this address calls itself {name}. The inventory has another node of that name:"
                    + " {node}.",
            "name",
            "node"),
    MACHINE_CHANGED(
            "The machine at this address has changed since the last plan: {machine}, previously {before}.",
            "machine",
            "before"),
    LOCKED_BY_OTHER_RUN("The machine {machine} is also a node of another cluster. {holder}", "machine", "holder");

    private final FindingTemplate template;

    IdentityCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "identity";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
