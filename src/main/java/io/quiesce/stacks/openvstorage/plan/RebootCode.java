package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about rebooting one node, beyond those of {@link NodeStopCode}. */
public enum RebootCode implements FindingCode {
    HOLDS_DISKS("The node holds disks of the backend. Quiesce does not check whether the backend's policies can do"
            + " without them. If they cannot, guests on all nodes stall until the node is back."),
    LAST_BACKEND("No other node has a mounted disk of the backend, so no vPool would work without this one."),
    BACKEND_MISSING("{nodes&} {nodes|does|do} not answer, so the backend cannot spare another node.", "nodes"),
    LAST_BROKER("No other RabbitMQ broker answers. Without one, the services of all nodes stop."),
    OLD_FAULT("{subject} has a fault already. The run neither repairs it nor waits for it.", "subject"),
    LEFT_OFF("An earlier run stopped {vms&} and did not finish. This run starts {vms|it|them} too.", "vms");

    private final FindingTemplate template;

    RebootCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "openvstorage.reboot";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
