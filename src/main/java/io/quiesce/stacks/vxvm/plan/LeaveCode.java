package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about a node that is to leave the cluster. */
public enum LeaveCode implements FindingCode {
    NO_SECOND_PROBE("The node was not checked a second time, so the cluster may not be stable."),
    RECONFIGURATION_BEGAN("The cluster is not stable: a reconfiguration began between two checks."),
    LAST_MEMBER("The node is the last member: no other node would be left to confirm that it left cleanly, and shared"
            + " volumes would become unavailable."),
    ONE_SURVIVOR("One member is left afterwards: nobody but that one can confirm that the node has left cleanly, and"
            + " if it fails the shared volumes can be used nowhere."),
    SERVICEGUARD("Serviceguard controls CVM here: the node must be halted through Serviceguard."),
    ACTOR_UNCLEAR("VCS is installed and does not answer, or does not control CVM: Quiesce cannot tell how to take the"
            + " node out safely."),
    WITHOUT_MONITOR("No cluster monitor controls CVM here: vxclustadm stopnode is called directly."),
    MASTER_UNCLEAR("nodestate and vxdctl contradict each other about whether the node is the master."),
    NO_SUCCESSOR("The node is the master, and no other member with an enabled vxconfigd can take the role."),
    HAS_LEFT("The node has left the cluster already. This run continues from there."),
    NOT_A_MEMBER("The node is {state}, so it cannot leave.", "state"),
    SECOND_PROBE_FAILED("The node did not answer a second time: {reason}.", "reason"),
    RECONFIGURED(
            "The cluster is not stable: a reconfiguration took place between two checks ({before}, then {after}).",
            "before",
            "after"),
    BY_VCS("VCS controls CVM here: the run takes the group {cvmGroup} offline.", "cvmGroup"),
    MONITOR_ONLY_ON(
            "No cluster monitor was found here, but there is one on {otherNode}: Quiesce cannot tell how to take the"
                    + " node out safely.",
            "otherNode"),
    HANDS_MASTER_TO("The node is the master: it hands the role over to {successor} first.", "successor"),
    PROTOCOL_TOO_OLD(
            "The node is the master and cannot hand the role over: the cluster runs at protocol {protocol}, and that"
                    + " needs {needed}. CVM chooses another master while the node leaves.",
            "protocol",
            "needed"),
    GAB_PORTS_STAY_OPEN(
            "Some GAB ports stay open after the leave: {ports}. To switch the node off, use vxvm-stop-node, which closes them. Otherwise I/O fencing may panic another node.",
            "ports"),
    APPLICATION_IS_HALTED("The application {name} runs here and will be stopped.", "name"),
    APPLICATION_UNKNOWN("Cannot check whether the application {name} is running here: {reason}.", "name", "reason");

    private final FindingTemplate template;

    LeaveCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "vxvm.leave";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
