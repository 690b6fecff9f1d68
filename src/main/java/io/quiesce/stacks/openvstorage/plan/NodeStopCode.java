package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about stopping one node while the cluster keeps working. */
public enum NodeStopCode implements FindingCode {
    BACKEND_NODE("This is a backend node. Quiesce cannot check whether the backend tolerates its loss, so this"
            + " runbook does not stop it."),
    SECOND_COPY_UNKNOWN("Cannot verify that recent writes of other nodes have a second copy: {reasons}.", "reasons"),
    VMS_RUN(
            "{vms|1 virtual machine runs|# virtual machines run} here ({vms}), and this run is set not to stop any.",
            "vms"),
    OTHER_NODE_UNREAD(
            "The node could not be checked: {reason}. If it is off, nothing on it depends on the node being stopped;"
                    + " if it is up, its volumes may.",
            "reason"),
    QUORUM_KEPT("Without {server}, every Arakoon cluster keeps a healthy majority: {counts}.", "server", "counts"),
    QUORUM_AT_RISK("{reason}", "reason"),
    ARAKOON_TOO_OLD(
            "Arakoon is too old to say whether a member still catches up: {nodes}. Make sure that none was"
                    + " started lately.",
            "nodes"),
    ONLY_COPY(
            "No node reports on {volumes}, so the only copy of recent writes of {volumes|1 volume|# volumes} may be"
                    + " on {server}. Bring them back first.",
            "server",
            "volumes"),
    ONLY_COPY_OWNERS_OFF(
            "{owners&} {owners|is|are} off, so the only copy of recent writes of {volumes|1 volume|# volumes} may"
                    + " be on {server}. Bring {owners&} back first.",
            "server",
            "volumes",
            "owners"),
    ONLY_COPY_OWNERS_SILENT(
            "{owners&} {owners|does|do} not answer, so the only copy of recent writes of"
                    + " {volumes|1 volume|# volumes} may be on {server}. Bring {owners&} back first.",
            "server",
            "volumes",
            "owners"),
    NO_SECOND_COPY(
            "Recent writes of {volumes|1 volume|# volumes} of other nodes have no full second copy yet:"
                    + " {volumes}. Wait until they have.",
            "volumes"),
    NO_SECOND_COPY_OWNERS_SILENT(
            "Recent writes of {volumes|1 volume|# volumes} of other nodes have no full second copy yet:"
                    + " {volumes}. Bring {owners&} back first.",
            "volumes",
            "owners"),
    GUEST_USES_VOLUMES(
            "The virtual machine {guest} on {node} uses {disks|a volume|volumes} of {server}: {disks}. Stop it first, or move {disks|the volume|the volumes} to {node}.",
            "guest",
            "node",
            "server",
            "disks"),
    GUEST_MAY_USE_VOLUMES(
            "The virtual machine {guest} on {node} may use a volume of {server}, since the volumedriver did not identify {disks}. Make sure that it does not.",
            "guest",
            "node",
            "server",
            "disks"),
    NODE_USES_STORAGE(
            "A client on {node} uses the storage of {server} over the network: {uses}. Stop it first, or move the volumes to another node.",
            "node",
            "server",
            "uses"),
    OUTSIDE_CLIENT_USES_VOLUME(
            "The client {address} uses {volume} of {server} through another node. Stop its workload first, or it loses its disk.",
            "address",
            "volume",
            "server"),
    METADATA_FAILS_OVER(
            "{volume} on {owner} has its master metadata server on {server}. The volume stalls until a slave has taken over.",
            "volume",
            "owner",
            "server"),
    METADATA_WITHOUT_SLAVE(
            "{volume} on {owner} has its master metadata server on {server}, and no slave on a running volumedriver. The volume fails when {server} stops.",
            "volume",
            "owner",
            "server"),
    ONE_AT_A_TIME("Open vStorage nodes are taken out of service one at a time, but this step names {nodes&}.", "nodes"),
    VOLUMES_STOP(
            "{count|1 volume runs on this node and stops|# volumes run on this node and stop} with it. Nobody"
                    + " can use {count|it|them} until the node is back.",
            "count"),
    VOLUMES_MAY_MOVE(
            "{count|1 volume runs on this node and stops|# volumes run on this node and stop} with it."
                    + " Another node may take over those that are used over the network.",
            "count");

    private final FindingTemplate template;

    NodeStopCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "openvstorage.server";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
