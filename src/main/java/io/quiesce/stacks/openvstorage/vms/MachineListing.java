package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.Reading;
import java.util.List;
import java.util.Set;

/**
 * The virtual machines and NFS clients of one node.
 *
 * @param libvirt false if the node has no {@code virsh}, which is possible on a pure storage node
 * @param nfsClients the addresses of the hosts that use the node's storage over NFS, as ESXi does with release 2.6
 */
public record MachineListing(boolean libvirt, List<VirtualMachine> machines, Reading<Set<String>> nfsClients) {
    public MachineListing {
        machines = List.copyOf(machines);
    }
}
