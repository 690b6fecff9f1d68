package io.quiesce.stacks.openvstorage.vms;

import java.util.List;
import java.util.Optional;

/**
 * A virtual machine on one node, as libvirt sees it.
 *
 * @param name its name in libvirt, any text without a line end
 * @param uuid tells machines of the same name apart, and survives a migration; empty if libvirt printed none
 * @param autostart whether libvirt starts it when the node boots
 * @param managedSave whether its memory was saved to disk; the machine is then off, but its guest did not shut down
 * @param isTransient whether it has no stored definition, so that libvirt forgets it when it stops
 * @param disks empty if its definition could not be read
 * @param openStack whether OpenStack manages it
 */
public record VirtualMachine(
        String name,
        Optional<String> uuid,
        DomainState state,
        boolean autostart,
        boolean managedSave,
        boolean isTransient,
        Optional<List<GuestDisk>> disks,
        boolean openStack) {

    /**
     * Whether the machine is shut off. Paused, in shutdown, suspended and unknown states do not count as stopped. Nor
     * does a crashed domain, which libvirt still lists with a process.
     */
    public boolean stopped() {
        return state == DomainState.SHUT_OFF;
    }
}
