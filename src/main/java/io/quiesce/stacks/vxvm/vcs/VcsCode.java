package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about VCS and its service groups. */
public enum VcsCode implements FindingCode {
    CVM_FROZEN("The group must go offline but is frozen. Ask who froze it, and have it unfrozen first."),
    CVM_MOVING("The group is going online or offline here already."),
    FROZEN("The group must stop but is frozen. Ask who froze it, and have it unfrozen first."),
    PROGRAMS_FIRST(
            "The run stops {programs} before the group's file systems. VCS unmounts those only once nothing uses them.",
            "programs"),
    PROGRAMS_BETWEEN_MOUNTS(
            "A mount of the group depends on {programs}, so the run cannot stop that before the drain. If it uses a shared"
                    + " file system, the drain cannot end by itself, and you are asked.",
            "programs"),
    PARTLY_ONLINE(
            "The group runs without {resources}, which VCS may start when it brings the group online again. To prevent that,"
                    + " set Enabled or AutoStart to 0.",
            "resources"),
    DISABLED_ON("The group is disabled on {systems}, so it does not move there.", "systems"),
    TARGET_REFUSED("The group does not move to {system}, because {reason}.", "system", "reason"),
    NO_ROOM_FOR_RETURN(
            "The group stays on {system}. The Limits of this node leave no room for it, or for a group that must move with it.",
            "system"),
    BELONGS_ELSEWHERE("The group came here from {node}. It returns to that node, and not to this one.", "node"),
    AUTO_DISABLED(
            "The group is autodisabled on {systems}, so VCS would not start it anywhere. Start VCS there. Or make sure"
                    + " that the group is not running there, and run hagrp -autoenable.",
            "systems"),
    USED_ON_PEER(
            "The group's file systems on {system} are also used by {holders}. The run waits for that to end before VCS"
                    + " unmounts them, and asks you if it takes too long.",
            "system",
            "holders"),
    PEER_APPLICATION(
            "If the application uses the file systems of {group} on {node}, the run stops it there. It starts it again"
                    + " after the move, even if those file systems are then mounted on another node.",
            "group",
            "node"),
    GROUPS_STAY(
            "Failover groups stay where they run, unless something that returns needs them. A group that an earlier reboot"
                    + " has left on this node is moved like the others."),
    MOUNTS_STAY_AWAY(
            "The group stays on {system} with {points}, but the run starts {applications} on this node. Accept this only"
                    + " if no such application needs those file systems.",
            "system",
            "points",
            "applications"),
    OFFLINE_AS_ASKED("The group is taken offline here as asked, and runs nowhere until it is brought online."),
    NOBODY_TAKES_OVER("The group is taken offline and will run nowhere: no remaining member can take it over."),
    CLUSTER_SERVICE_STAYS(
            "The run cannot switch this group to another member, and never takes it offline, because VCS needs it."
                    + " Move it by hand, and start again."),
    SYSTEM_FROZEN("The system is frozen, so VCS cannot bring its groups back online. Ask who froze it, and have it"
            + " unfrozen (hasys -unfreeze)."),
    OTHER_SYSTEM_FROZEN("The system is frozen in VCS, so no service group is switched to it."),
    ENGINE_NOT_RUNNING("VCS is {state} on this node, and takes no requests.", "state"),
    DEPORTS_ON_OFFLINE(
            "CVMDeportOnOffline is 1 for {resources}: if no other node has a volume open, its disk group is"
                    + " deported with the last mount, on all nodes.",
            "resources"),
    CVM_NOT_ONLINE(
            "The node is a member, but VCS does not have this group online here ({flags}): taking it offline"
                    + " would do nothing.",
            "flags"),
    CVM_MOUNTS_LAST(
            "The CVM group also mounts {points}. VCS unmounts that as the node leaves, once nothing uses it.",
            "points"),
    MOVING("The group is going online or offline here just now ({flags}).", "flags"),
    STATE_UNKNOWN("The state of the group on this node is unknown ({flags}).", "flags"),
    SWITCHED_TO("The group is switched to {system}.", "system"),
    FOLLOWS_CHILDREN(
            "The group depends on {children}. It goes offline first, and starts on {system} after that move.",
            "children",
            "system"),
    RESTARTED_FOR_CHILDREN(
            "The group runs on {system}, and depends on {children}. It must go offline during that move, and once more"
                    + " when the node is brought back.",
            "system",
            "children"),
    RESTARTED_FOR_RETURN(
            "The group depends on {children}. It must go offline on {system} during that move.", "children", "system"),
    STOPPED_FOR_CHILDREN(
            "The group depends on {children}. It is taken offline on {system}, and cannot run there until the node is back.",
            "children",
            "system"),
    PARENT_STAYS(
            "VCS does not stop this group while {parent} needs it, and the run cannot stop that group first. Move the"
                    + " groups by hand, and start again.",
            "parent"),
    MOUNT_IN_THE_WAY(
            "VCS mounts and starts this group's programs in one operation, so the run could not restore {points} in"
                    + " between. Unmount that by hand, and start again.",
            "points"),
    NESTED_WITHOUT_LINK(
            "The group mounts below a file system of {outer}, but does not depend on that group. So it could arrive first,"
                    + " and be hidden. Link them with hagrp -link, or move them by hand, and start again.",
            "outer"),
    KEEPS_RUNNING_ON("The group is taken offline here and keeps running on {systems}.", "systems"),
    GIVEN_UP(
            "VCS needs manual intervention for this resource on {system} ({state}): it refuses requests until you"
                    + " clear that state.",
            "system",
            "state"),
    UNKNOWN_FLAG(
            "VCS says of this resource on {system} that it is {flag}. What that means is not known here.",
            "system",
            "flag"),
    ENGINE_MAY_NOT_STOP(
            "EngineShutdown is {value?unknown}, so VCS cannot be stopped before a node goes down. Set it to Enable,"
                    + " DisableClusStop or PromptClusStop.",
            "value"),
    ENGINE_SHUTDOWN_PROMPTS(
            "EngineShutdown is {value}: this run never sends hastop, but a later hastop will prompt for confirmation,"
                    + " which hangs a script.",
            "value"),
    ENGINE_SHUTDOWN_REFUSES(
            "EngineShutdown is {value}: this run never sends hastop, but a later hastop will be refused.", "value");

    private final FindingTemplate template;

    VcsCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "vxvm.vcs";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNoteOnBattery() {
        return this == SYSTEM_FROZEN || this == ENGINE_MAY_NOT_STOP;
    }
}
