package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about a node that is to join the cluster. */
public enum JoinCode implements FindingCode {
    DISKS_PAUSE("While the node joins, no node can use the shared disks. That usually takes seconds."),
    NO_MEMBER(
            "No member was found. The node would form its own cluster, which risks a split brain. Start a whole cluster with vxvm-restart."),
    JOINED_BY_ITSELF("The node is a member. Only its services remain to be restored."),
    IS_OFF("The node does not answer, and no member counts it. The run switches it on, or asks you to."),
    MEMBER_ALREADY("The node is a member already."),
    BY_VCS("VCS controls CVM here: the run brings the CVM group online."),
    VCS_STARTS_FIRST("VCS does not run here: it is started first, and brings online what its AutoStartLists name."),
    SERVICEGUARD("Serviceguard controls CVM here: the node must be started through Serviceguard."),
    ACTOR_UNCLEAR("VCS is installed and does not answer, or does not control CVM: Quiesce cannot tell how to join the"
            + " node safely."),
    MONITOR_ONLY_ON_MEMBERS(
            "No cluster monitor was found here, but the members have one: Quiesce cannot tell how to join the node"
                    + " safely."),
    WITHOUT_MONITOR("No cluster monitor controls CVM here: vxclustadm startnode is called directly."),
    CVM_FROZEN("The group must come online but is frozen. Ask who froze it, and have it unfrozen first."),
    LAST_REASON("The node is out of the cluster. Last leave reason: '{reason}'.", "reason"),
    NOT_IN_SYSTEM_LIST("The group cannot run on {host}: that system is not in its SystemList.", "host");

    private final FindingTemplate template;

    JoinCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "vxvm.join";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
