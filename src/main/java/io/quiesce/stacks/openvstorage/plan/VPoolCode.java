package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about vPools, their volumes and their clients before a shutdown. */
public enum VPoolCode implements FindingCode {
    POOL_UNLISTED("No node could list the volumes of this vPool: what lies in it is not known."),
    TOO_OLD_TO_LIST_CLIENTS(
            "Cannot check this vPool for network clients: the installed volumedriver client cannot list connections."
                    + " Make sure that there are none, or they will lose access to their disks."),
    CLIENTS_UNREAD(
            "Cannot check for clients that use {vpool} through this node: {reason}. Make sure that there are none.",
            "vpool",
            "reason"),
    NODE_UNLISTED("The volumes of the node could not be listed: {reason}.", "reason"),
    NFS_UNREAD("Cannot check for NFS clients: {reason}. Make sure that there are none.", "reason"),
    POOL_FAULT("The volumes of {vpool} could not be listed here ({state}): {reason}", "vpool", "state", "reason"),
    OWNER_IS_SILENT(
            "{volumes|1 volume is|# volumes are} in an unknown state, since {nodes} did not answer and may own"
                    + " {volumes|it|them}: {volumes}",
            "volumes",
            "nodes"),
    CANNOT_BE_FLUSHED("{volumes|1 volume|# volumes} cannot be flushed, {state}: {volumes}", "volumes", "state"),
    DTL_LAGS("The distributed transaction log is not in sync: {volumes}.", "volumes"),
    OUTSIDE_CLIENTS(
            "Clients use its storage over the network: {clients}. Stop their workloads first, or they will lose their"
                    + " disks.",
            "clients"),
    LOCAL_CLIENTS(
            "A program on this node, such as an iSCSI target, uses storage that none of its virtual machines does: {clients}. Stop its workload first, or it loses its disks.",
            "clients"),
    OLD_SNAPSHOTS("Snapshots of earlier runs were left behind: {snapshots}.", "snapshots"),
    LEFT_OUT(
            "This vPool is left out: its {volumes|1 volume is|# volumes are} not flushed, and the nodes are powered"
                    + " off anyway. Its latest writes exist only on these nodes. If one of them does not come back,"
                    + " that data is lost. An approver who did not start the run has to agree to this.",
            "volumes");

    private final FindingTemplate template;

    VPoolCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "openvstorage.vpool";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    /** The power cut would hit such a client anyway. */
    @Override
    public boolean isNoteOnBattery() {
        return this == LOCAL_CLIENTS;
    }

    @Override
    public boolean isNotChecked() {
        return this == TOO_OLD_TO_LIST_CLIENTS;
    }
}
