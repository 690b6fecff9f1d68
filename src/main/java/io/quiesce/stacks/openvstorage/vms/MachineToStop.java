package io.quiesce.stacks.openvstorage.vms;

import java.util.List;
import java.util.Optional;

/**
 * A virtual machine to be stopped. Its record still describes it while its node is off.
 *
 * @param uuid empty if it is unknown, as in records of formats 1 to 6
 * @param disks likewise
 * @param openStack whether OpenStack manages it
 */
public record MachineToStop(
        String node,
        String name,
        String state,
        boolean autostart,
        Optional<String> uuid,
        Optional<List<GuestDisk>> disks,
        boolean openStack) {

    public static MachineToStop of(String node, VirtualMachine machine) {
        return new MachineToStop(
                node,
                machine.name(),
                machine.state().word(),
                machine.autostart(),
                machine.uuid(),
                machine.disks(),
                machine.openStack());
    }

    public MachineToStart toStart() {
        return new MachineToStart(node, name);
    }
}
