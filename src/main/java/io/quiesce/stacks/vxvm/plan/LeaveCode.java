package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about a node that is to leave the cluster. */
public enum LeaveCode implements FindingCode {
    NO_SECOND_PROBE("The node was not checked a second time: nobody knows if all is quiet."),
    RECONFIGURATION_BEGAN("The cluster is not quiet: a reconfiguration began between two checks."),
    LAST_MEMBER("The node is the last member: nobody would be left to confirm that it left cleanly, and shared"
            + " volumes could be used nowhere."),
    ONE_SURVIVOR("One member is left afterwards: nobody but that one can confirm that the node has left cleanly, and"
            + " if it fails the shared volumes can be used nowhere."),
    SERVICEGUARD("Serviceguard controls CVM here: it halts the node itself, and nobody may act behind its back."),
    ACTOR_UNCLEAR("VCS is installed and does not answer, or does not control CVM: it is not clear who may take the node"
            + " out of the cluster."),
    WITHOUT_MONITOR("No cluster monitor controls CVM here: vxclustadm stopnode is called itself."),
    MASTER_UNCLEAR("nodestate and vxdctl contradict each other about whether the node is the master."),
    NO_SUCCESSOR("The node is the master, and no other member with an enabled vxconfigd can take the role."),
    HAS_LEFT("An earlier run has taken the node out of the cluster. This run goes on from there."),
    NOT_A_MEMBER("The node is {state}: there is nothing that it could leave.", "state"),
    SECOND_PROBE_FAILED("The node did not answer a second time: {reason}.", "reason"),
    RECONFIGURED(
            "The cluster is not quiet: a reconfiguration took place between two checks ({before}, then {after}).",
            "before",
            "after"),
    BY_VCS("VCS controls CVM here: it is asked to take the group {cvmGroup} offline.", "cvmGroup"),
    MONITOR_ONLY_ON(
            "No cluster monitor is seen here, but one is on {otherNode}: it is not clear who may take the node"
                    + " out of the cluster.",
            "otherNode"),
    HANDS_MASTER_TO("The node is the master: it hands the role on to {successor} first.", "successor"),
    PROTOCOL_TOO_OLD(
            "The node is the master and cannot hand the role on: the cluster runs at protocol {protocol}, and"
                    + " that needs {needed}. CVM chooses another master while the node leaves.",
            "protocol",
            "needed"),
    GAB_PORTS_STAY_OPEN(
            "Some GAB ports stay open after the leave: {ports}. Close them before you reboot or"
                    + " switch off the node, or I/O fencing may panic another node. The run says how.",
            "ports"),
    APPLICATION_IS_HALTED("The application {name} runs here and is stopped.", "name"),
    APPLICATION_UNKNOWN("Whether the application {name} runs here is not known: {reason}.", "name", "reason");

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
