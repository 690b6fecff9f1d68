package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Turns the {@link ShutdownPlan} of one node into the plan of its reboot. The diagram adds the patch and the reboot
 * itself.
 *
 * <p>The actions and the hash name the vPools and not their volumes. A node may take over the volumes of one that
 * reboots before it, and the approval of a series must still cover flushing them.
 *
 * @param leftOff the guests that an earlier run stopped on this node, and that this run starts with the others
 */
public record RebootPlan(List<String> leftOff) {

    public static final String CHECK = "check services and vPools, and start what is down";

    public RebootPlan {
        leftOff = List.copyOf(leftOff);
    }

    public List<String> guestsToStart(ShutdownPlan drain) {
        return Stream.concat(
                        drain.machines().stream()
                                .filter(guest -> !guest.openStack())
                                .map(MachineToStop::name),
                        leftOff.stream())
                .sorted()
                .toList();
    }

    public List<PlannedAction> actions(ShutdownPlan drain) {
        String node = drain.server();
        List<PlannedAction> actions = new ArrayList<>();
        drain.machines()
                .forEach(guest -> actions.add(new PlannedAction(node, "stop the virtual machine " + guest.name())));
        drain.pools().forEach(pool -> actions.add(new PlannedAction(node, "flush its volumes of " + pool.vpool())));
        drain.notFlushed()
                .forEach(one ->
                        actions.add(new PlannedAction(one.volume(), "leave the volume unflushed: " + one.state())));
        actions.add(new PlannedAction("all", CHECK));
        guestsToStart(drain)
                .forEach(guest -> actions.add(new PlannedAction(node, "start the virtual machine " + guest)));
        return actions;
    }

    /** Hashes values rather than sentences, so that a stored plan keeps its hash when the wording changes. */
    public String hash(ShutdownPlan drain) {
        Canonical text = new Canonical("quiesce open-vstorage reboot plan 1")
                .add(drain.cluster())
                .add(drain.server())
                .list("stop", drain.machines().stream().map(MachineToStop::name).toList())
                .list("left off", leftOff);
        drain.pools().forEach(pool -> text.list("flush", List.of(pool.vpool(), pool.config(), pool.storagedriver())));
        drain.notFlushed().forEach(one -> text.list("not flushed", List.of(one.volume(), one.state())));
        return text.sha256();
    }
}
