package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the state of CVM on all nodes, before a leave or a join. */
public enum CvmCode implements FindingCode {
    NOT_IN_INVENTORY("The inventory has no such node in this cluster."),
    LEAVING_ALREADY("The node is leaving the cluster already."),
    CONFIGD_DISABLED("vxconfigd is disabled here, so disk groups, volumes and tasks cannot be checked."),
    ROLE_NOT_SETTLED("nodestate reports the node as a member, but vxdctl reports that its role is not set."),
    PROBE_UNREAD("A probe could not be read, but the node was checked without it: {reason}.", "reason"),
    NODE_IS_SILENT("The node could not be checked: {reason}.", "reason"),
    UNKNOWN_MEMBER(
            "{witness} counts {host} as a member, but it matches none of the checked nodes in the inventory.",
            "witness",
            "host"),
    OUTSIDER_IS_SILENT("The node does not answer ({reason}), and no member counts it as one.", "reason"),
    POSSIBLE_MEMBER_IS_SILENT("The node could not be checked: {reason}. It may be a member.", "reason"),
    MEMBER_IS_SILENT(
            "The member could not be checked: {reason}. Without it, Quiesce cannot verify that the cluster is stable.",
            "reason"),
    DIFFERENT_MEMBERS("The members disagree about the membership: {views}.", "views"),
    OUTSIDER_IS_COUNTED("The node says that it is {state}; {witness} counts it as a member.", "state", "witness"),
    IN_TRANSITION("The node is currently {state}.", "state"),
    NOT_QUIET("The cluster is not stable: {reconfiguration}.", "reconfiguration"),
    GROUPS_DISABLED(
            "Disk groups that may be shared are disabled here, so their volumes cannot be checked: {groups}.",
            "groups"),
    JEOPARDY(
            "GAB reports a jeopardy (seen on {witnesses}): a member has one heartbeat link left. If that link"
                    + " fails too, the cluster cannot tell whether the node or the link is gone.",
            "witnesses"),

    NO_CLUSTER_MANAGER(
            "hastatus on {witnesses} reports that the cluster manager is not running on this member, so VCS cannot"
                    + " control it.",
            "witnesses"),
    VOLUME_UNUSABLE(
            "The volume is {kernelStates: or }: it is unusable, and no leave or join repairs that.", "kernelStates"),
    RECOVERY_DELAYS_JOIN(
            "The volume is {states: or }: the join is refused until its recovery maps are merged, and waits.",
            "states"),
    UNKNOWN_VOLUME_STATE(
            "The volume is in a state that is not known here ({states: or }): it may need a resynchronisation"
                    + " already.",
            "states"),
    RECOVERY_DELAYS_LEAVE("The volume is being resynchronised ({states: or }): the leave would be held up.", "states"),
    NEEDS_RECOVERY_ALREADY(
            "The volume needs a resynchronisation already ({states: or }): what this leave may do to it cannot be"
                    + " told apart.",
            "states"),
    DIFFERENT_MASTERS("The members report different masters: {views:; }.", "views"),
    OTHER_NAME_IN_MAP(
            "The node is named {host}, but its node map has {mapped?nothing} for its id {id?(none)}: its state cannot"
                    + " be checked on the other members.",
            "host",
            "mapped",
            "id"),
    TASK_DELAYS_LEAVE("A volume task is running: {task}. It would delay the leave, or fail.", "task"),
    TASK_DELAYS_JOIN("A volume task is running: {task}. The join may have to wait for it.", "task");

    private final FindingTemplate template;

    CvmCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "vxvm.cvm";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNotChecked() {
        return this == PROBE_UNREAD;
    }
}
