package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the nodes, virtual machines, Arakoon and RabbitMQ before a shutdown. */
public enum ShutdownCode implements FindingCode {
    OFF_ALREADY("The node is already powered off. It is left out, and nothing is stopped or flushed there."),
    FLUSHED_BEFORE("{volumes|1 volume was|# volumes were} flushed when this node went off: {volumes}.", "volumes"),
    UNVERIFIED(
            "{volumes|1 volume runs|# volumes run} on no node that is on, and {volumes|stays|stay} unverified: {volumes}. Waiting cannot save that data, so the shutdown goes on.",
            "volumes"),
    NOT_PROBED("The node was not checked."),
    ETCD_RELEASE("Its configuration is in etcd, as in Open vStorage 2.7.0 to 2.7.2. Quiesce supports 2.6 and releases"
            + " after 2.7.2."),
    UNKNOWN_RELEASE("Found no ovs.json, arakoon_cacc.ini or ALBA unit. The Open vStorage release is unknown, so"
            + " Quiesce cannot choose its commands."),
    NO_MASTER("No node reports the master role."),
    NO_VIRSH("There is no virsh on the node: virtual machines could not be listed."),
    NODE_UNREAD("The node could not be checked: {reason}.", "reason"),
    PROBE_UNREADABLE("One check of the node could not be read: {reason}.", "reason"),
    LITTLE_SPACE("Only {freePercent}% of the root file system is free.", "freePercent"),
    VPOOL_NOT_IN_INVENTORY(
            "The node serves the vPool {vpool}, which the inventory does not have: nothing of it is flushed.", "vpool"),
    VMS_UNREAD("Cannot check for running virtual machines: {reason}.", "reason"),
    ARAKOON_UNREAD("Cannot read the state of the Arakoon members on this node: {reason}.", "reason"),
    ARAKOON_OUT_OF_STEP("Not every member is in sync; {troubles}.", "troubles"),
    SERVICES_DOWN("Not running: {services}.", "services"),
    VPOOL_STALE("The vPool {vpool} does not answer here.", "vpool"),
    VPOOL_NOT_MOUNTED("The vPool {vpool} is not mounted here.", "vpool"),
    UNKNOWN_ROLE("The role of the node is not known: {source}.", "source"),
    OTHER_ROLE(
            "The inventory says {inventoryRoles: and }, the node says {role} ({source}); the plan follows the"
                    + " node.",
            "inventoryRoles",
            "role",
            "source"),
    VM_SAVED_TO_DISK(
            "The virtual machine {vm} is saved to disk with its memory, not shut down: what its guest had not"
                    + " written is in no volume.",
            "vm"),
    VM_TRANSIENT(
            "The virtual machine {vm} is transient: libvirt forgets it when it stops, so Quiesce cannot start it"
                    + " again. Make it persistent with virsh define first, or create it again afterwards.",
            "vm"),
    VM_RUNS_QUIESCE(
            "Quiesce itself runs in the virtual machine {vm}, so it would stop itself before the flush. Move Quiesce to a machine outside this cluster.",
            "vm"),
    VM_STAYS_ON(
            "Quiesce itself runs in the virtual machine {vm}, which keeps running. The other guests stop and their volumes are flushed, but all nodes stay on.",
            "vm"),
    VM_CANNOT_BE_ASKED("The virtual machine {vm} is {state}: it cannot be asked to shut down.", "vm", "state"),
    VM_SHUTTING_DOWN("The virtual machine {vm} is shutting down already.", "vm"),
    VMS_RUN(
            "{count|1 virtual machine is|# virtual machines are} running. If one ignores the request to shut"
                    + " down, you are asked.",
            "count"),
    VMS_LEFT_OUT(
            "{vms|1 virtual machine there is|# virtual machines there are} not stopped, and"
                    + " {volumes|1 volume is|# volumes are} not flushed. They lose their storage when the masters go off.",
            "vms",
            "volumes"),
    VOLUMES_LEFT_OUT(
            "{vms|1 virtual machine there is|# virtual machines there are} not stopped, and"
                    + " {volumes|1 volume is|# volumes are} not flushed. They lose their storage when the masters go off."
                    + " An approver who did not start the run has to agree to this.",
            "vms",
            "volumes"),
    ARAKOON_WITHOUT_MASTER("The cluster has no master[; {troubles}].", "troubles"),
    RABBITMQ_UNREAD("RabbitMQ did not answer: {reason}.", "reason"),
    RABBITMQ_STOPPED("The RabbitMQ broker is stopped: {reason}", "reason"),
    RABBITMQ_DOWN("RabbitMQ is down: {reason}", "reason"),
    RABBITMQ_NOT_ALLOWED("RabbitMQ could not be queried: {reason}", "reason"),
    RABBITMQ_PARTITIONED("RabbitMQ is partitioned: {partitions}.", "partitions"),
    RABBITMQ_MISSES_NODES("RabbitMQ cannot see {nodes}.", "nodes"),
    RABBITMQ_ALARM("RabbitMQ has an alarm: {alarms}.", "alarms");

    private final FindingTemplate template;

    ShutdownCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "openvstorage.shutdown";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == VM_TRANSIENT;
    }

    @Override
    public boolean isNotChecked() {
        return switch (this) {
            case NO_VIRSH, PROBE_UNREADABLE, RABBITMQ_UNREAD, RABBITMQ_NOT_ALLOWED -> true;
            default -> false;
        };
    }
}
