package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings before a restart. */
public enum RestartCode implements FindingCode {
    NO_MASTER("The plan has no master: neither the record nor the inventory names one that was up."),
    NO_RECORD("There is no record of a shutdown. Roles and order are taken from the inventory, no virtual machine"
            + " is started, and there is nothing to compare with. If the masters went down in another order,"
            + " RabbitMQ may need help."),
    UNFLUSHED(
            "{host} may hold data that is not in the backend: {data}. Do not wipe or replace its disks, or those of the nodes that hold its transaction logs (DTLs). Until it is back, start"
                    + " these virtual machines nowhere else. The restart verifies that the data arrives.",
            "host",
            "data"),
    LEFT_ALONE("This restart leaves the node off. A later restart offers to bring it back."),
    BROUGHT_BACK(
            "The node took no part in the last shutdown. This restart powers it on, and starts the guests that Quiesce stopped there. If somebody is still working on it, reject this plan, and name the node under Leave out in a new run."),
    GUESTS_STAY_OFF(
            "Quiesce has no record of virtual machines on this node, and starts none there. If the node has crashed or lost power, its guests stay off until you start them. Make sure first that they run nowhere else."),
    CANNOT_BE_LEFT_OUT("A restart can leave out only nodes that do not answer."),
    AUTOSTART_RUNS_ELSEWHERE(
            "libvirt may start {vm} when this node boots, but a virtual machine with its name, UUID or disks runs on {node}. Two copies can corrupt its disks. Stop it there first, or leave this node out.",
            "vm",
            "node"),
    FLUSHED_ON_BATTERY(
            "The shutdown on battery did not finish. It had flushed {volumes|1 volume|# volumes}: {volumes}.",
            "volumes"),
    NOT_FLUSHED_ON_BATTERY(
            "The shutdown on battery ended before it had flushed {volumes|1 volume|# volumes}: {volumes}. If the nodes have lost power, keep all their disks: the last writes may be only on the owner and in its DTL.",
            "volumes"),
    DOWN_WITHOUT_A_RUN("No run has taken this node down, and it is switched on. Make sure that nobody works on it."),
    MASTERS_STAYED_ON(
            "The last shutdown could not confirm that these masters powered off, so they start first if they are off now."),
    NODE_REMOVED("The node was up before the shutdown, and the inventory does not have it any more."),
    NO_BMC("The node has no BMC that can power it on. You will be asked to power it on manually."),
    RESTORED_BEFORE(
            "Quiesce has shut nothing down since {run}. It starts only the virtual machines that it has left stopped.",
            "run"),
    VM_LOST_ITS_NODE(
            "The virtual machine {machine} ran on this node, which the inventory does not have any more: it is"
                    + " not started.",
            "machine"),
    UP_ALREADY("The node is {state} already. It is left alone.", "state"),
    PRESENCE_UNKNOWN(
            "The node is {state}. Quiesce tries to power it on, and asks you if it does not come up.", "state"),
    BROKEN_OFF(
            "The shutdown of {time} was broken off. The virtual machines that ran then are started, also those"
                    + " that people have stopped since.",
            "time");

    private final FindingTemplate template;

    RestartCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "openvstorage.restart";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
