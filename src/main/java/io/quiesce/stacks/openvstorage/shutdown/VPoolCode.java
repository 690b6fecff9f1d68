package io.quiesce.stacks.openvstorage.shutdown;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about vPools, their volumes and their clients before a shutdown. */
public enum VPoolCode implements FindingCode {
    POOL_UNLISTED("No node could list the volumes of this vPool: what lies in it is not known."),
    TOO_OLD_TO_LIST_CLIENTS(
            "Whether other machines use this vPool over the network is not known: the installed volumedriver client"
                    + " cannot list connections. Make sure that none does, or its disks go away."),
    CLIENTS_UNREAD(
            "Whether other machines use {vpool} through this node is not known: {reason}. Make sure that none does.",
            "vpool",
            "reason"),
    NODE_UNLISTED("The volumes of the node could not be listed: {reason}.", "reason"),
    NFS_UNREAD(
            "Whether other machines use its storage over NFS is not known: {reason}. Make sure that none does.",
            "reason"),
    POOL_FAULT("The volumes of {vpool} could not be listed here ({state}): {reason}", "vpool", "state", "reason"),
    OWNER_IS_SILENT(
            "How {volumes|1 volume is|# volumes are} stays unknown, since {nodes} did not answer and may own"
                    + " {volumes|it|them}: {volumes}",
            "volumes",
            "nodes"),
    CANNOT_BE_FLUSHED("{volumes|1 volume|# volumes} cannot be flushed, {state}: {volumes}", "volumes", "state"),
    DTL_LAGS("The distributed transaction log is not in step: {volumes}.", "volumes"),
    OUTSIDE_CLIENTS(
            "Other machines use its storage over the network: {clients}. Stop what runs there first, or its disks"
                    + " go away.",
            "clients"),
    OLD_SNAPSHOTS("Snapshots of earlier runs were left behind: {snapshots}.", "snapshots"),
    LEFT_OUT(
            "This vPool is left out: its {volumes|1 volume is|# volumes are} not flushed, and the nodes go off"
                    + " all the same. What was written there last is only on these nodes. If one of them does not come"
                    + " back, that data is lost. An approver who did not start the run has to agree to this.",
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

    @Override
    public boolean isNotChecked() {
        return this == TOO_OLD_TO_LIST_CLIENTS;
    }
}
