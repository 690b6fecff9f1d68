package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about a node that is to join the cluster. */
public enum JoinCode implements FindingCode {
    DISKS_PAUSE("While the node joins, no node can use the shared disks. That usually takes seconds."),
    NO_MEMBER("No member was seen: the node would start a cluster of its own, beside one that nobody sees perhaps."),
    JOINED_BY_ITSELF("The node is a member. All that is left to do is to put back what was taken."),
    MEMBER_ALREADY("The node is a member already."),
    BY_VCS("VCS controls CVM here: it is asked to bring its group online."),
    VCS_STARTS_FIRST("VCS does not run here: it is started first, and brings online what its AutoStartLists name."),
    SERVICEGUARD("Serviceguard controls CVM here: it starts the node itself, and nobody may act behind its back."),
    ACTOR_UNCLEAR("VCS is installed and does not answer, or does not control CVM: it is not clear who may let the node"
            + " join."),
    MONITOR_ONLY_ON_MEMBERS(
            "No cluster monitor is seen here, but one is on the members: it is not clear who may let the node"
                    + " join."),
    WITHOUT_MONITOR("No cluster monitor controls CVM here: vxclustadm startnode is called itself."),
    CVM_FROZEN("The group has to come online and is frozen. Ask who froze it, and let it be unfrozen first."),
    LAST_REASON("The node is out of the cluster. The last reason that it keeps is '{reason}'.", "reason"),
    NOT_IN_SYSTEM_LIST("The group may not run on {host}: it is not in its list of systems.", "host");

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
