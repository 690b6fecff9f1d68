package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the shutdown of a whole cluster. */
public enum ShutdownCode implements FindingCode {
    SHARED_LOCAL_DISKS(
            "Nodes reach {volumes} only through other nodes, as with Flexible Storage Sharing. Mirrors would detach as the nodes leave, and no safe order is known, so shut the cluster down by hand.",
            "volumes"),
    GLOBAL_CLUSTER(
            "The cluster is part of a global cluster: {clusters}. Another site might take over its service groups, so shut it down by hand.",
            "clusters"),
    CONFIGURATION_WRITABLE(
            "The configuration of VCS is open for changes, so VCS may refuse to stop, or wait for an administrator at the next start. Save it with haconf -dump -makero."),
    TOO_FEW_TO_SEED(
            "GAB seeds only with {needed} nodes, as /etc/gabtab says, but {present} are present. The cluster will not form again by itself until the others are back.",
            "needed",
            "present"),
    NEVER_SEEDS("/etc/gabtab names no number of nodes, so the cluster may not form again by itself."),
    NOT_WITH_HOST(
            "/etc/sysconfig has {settings}, so those drivers do not start or stop with the host. The cluster may not form again by itself.",
            "settings"),
    START_UNREAD("Quiesce cannot tell whether the cluster will form again by itself: {reason}.", "reason"),
    STAYS_A_MEMBER(
            "The node is left out, but is still a member. Its service groups keep running, and may keep others from stopping."),
    GROUPS_GO_OFFLINE("These service groups run nowhere until the restart: {groups}.", "groups");

    private final FindingTemplate template;

    ShutdownCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "vxvm.shutdown";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    @Override
    public boolean isNoteOnBattery() {
        return this != STAYS_A_MEMBER;
    }

    @Override
    public boolean isNotChecked() {
        return this == START_UNREAD;
    }
}
