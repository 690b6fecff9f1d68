package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Naming;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The longer notes and failure texts of the VxVM steps. */
public final class VxvmStepSentences {

    public static final String IF_HALT_IS_SKIPPED =
            "What still runs on the node holds its shared volumes; the drain shows it. A service group that runs"
                    + " nowhere stays down. The node then leaves without it, unless the group is still faulted.";
    public static final String IF_LEAVE_IS_SKIPPED =
            "The run ends as if the node had left, but not cleanly: check the cluster by hand.";
    public static final String IF_QUESTION_IS_SKIPPED =
            "The run goes on to its next step, but asks again there: the node never leaves while the cluster cannot spare it.";
    public static final String BECAME_MASTER =
            "The node has become the master since the plan was made, and the plan names nobody to hand the role to."
                    + " A retry does not change that: abandon and start again, or skip.";

    private VxvmStepSentences() {}

    public static String notAsked(List<String> obstacles) {
        return "The node has not been asked to leave: %s.".formatted(String.join("; ", obstacles));
    }

    /** Returns a clause saying that the node and the members that answered agree. */
    public static String agreementClause(Map<String, Reading<Member>> others) {
        List<String> heard = List.copyOf(Member.joinedAmong(others).keySet());
        return heard.isEmpty()
                ? "confirmed by the node, as no other is a member"
                : "confirmed by the node and by " + Naming.all(heard);
    }

    public static String stateOf(ServiceGroup group) {
        List<String> states = group.activeSystems().stream()
                .map(system -> group.stateText(system) + " on " + system)
                .toList();
        return "The service group %s %s."
                .formatted(group.name(), states.isEmpty() ? "runs nowhere" : "is " + Naming.all(states));
    }

    /** Returns sentences to append about the other systems that could take the group; empty if there are none. */
    static String alternatives(GroupRequest request, List<String> systems) {
        if (systems.isEmpty()) {
            return "";
        }
        boolean isOfLeave = request.takesAway() || request.arrives();
        return " VCS could start %s on %s.".formatted(request.move().group(), String.join(" or ", systems))
                + (isOfLeave ? " If you bring it online there by hand, a retry goes on from that state." : "");
    }

    /** Returns sentences to append if VCS keeps the group from starting because it cannot see a system; otherwise empty. */
    static String ifAutoDisabled(GroupRequest request, ServiceGroup group) {
        return group.autoDisabledOn().isEmpty() || request.destination().isEmpty()
                ? ""
                : " Start VCS on %s. Or run hagrp -autoenable, which risks a second copy unless the group is certainly not running there."
                        .formatted(Naming.all(List.copyOf(new TreeSet<>(group.autoDisabledOn()))));
    }

    /** Says whose mounts are being drained, and whether that group is down meanwhile. */
    public static String awaited(MountDrain drain) {
        String group = "The service group " + drain.group();
        return switch (drain.scope()) {
            case NODE -> "Shared volumes are still in use on %s.".formatted(drain.system());
            case FOREIGN_OF_GROUP ->
                "%s keeps running on %s while others use its file systems.".formatted(group, drain.system());
            case GROUP ->
                drain.watched().containsKey(drain.group())
                        ? "%s is half stopped on %s. Its programs stay down until its file systems are free."
                                .formatted(group, drain.system())
                        : "%s cannot stop on %s until its file systems are free.".formatted(group, drain.system());
        };
    }

    public static String notAgreed(List<DrainRow> holders) {
        return "Shared volumes are in use by programs that nobody agreed to cut off: %s."
                .formatted(HeldVolumes.summary(holders));
    }

    static String stillHeld(MountDrain drain, List<DrainRow> holders) {
        return drain.group().isEmpty()
                ? notAgreed(holders)
                : ("VCS would unmount the file systems of %s on %s by force. Stop what uses them there: %s. If a program"
                                + " belongs to the group, stop it with hares -offline.")
                        .formatted(drain.group(), drain.system(), HeldVolumes.summary(holders));
    }

    static String disturbedDuringDrain(ServiceGroup group, String system) {
        return "The service group %s has become %s on %s during the drain. %s Find the cause with hastatus -sum. A retry goes on from this state."
                .formatted(group.name(), group.stateText(system), system, stateOf(group));
    }

    public static String nobodyAdmitted(List<DrainRow> rows) {
        return "No node can join during a recovery or reconfiguration: %s."
                .formatted(
                        rows.stream().map(row -> row.what() + " " + row.state()).collect(Collectors.joining("; ")));
    }

    public static String allClosed(String node, VolumeUsage volumeUsage, Set<String> ofCvmGroup) {
        String volumes = Naming.counted(volumeUsage.volumes().size(), "volume");
        String groups = Naming.counted(volumeUsage.groups(), "shared disk group");
        String exception = ofCvmGroup.isEmpty()
                ? ""
                : ", apart from the unused mounts of the CVM group on "
                        + Naming.all(List.copyOf(new TreeSet<>(ofCvmGroup)));
        return "%s: all %s of %s are closed%s".formatted(node, volumes, groups, exception);
    }

    public static String leavesAnyway(String node, String person, List<DrainRow> holders) {
        return "%s: not all volumes are closed, and %s confirmed a forced leave: %s"
                .formatted(node, person, HeldVolumes.summary(holders));
    }

    public static String frozen(String group) {
        return "The service group " + group
                + " is frozen: VCS neither starts nor stops it until a person unfreezes it.";
    }

    public static String staleRecoveryMark(Duration quiet) {
        return ("The members refuse the node because of a recovery, but no volume has been recovered for %s. After a crash of"
                        + " the master, the mark of an old recovery can be left on the members (Veritas article TECH16284).")
                .formatted(Durations.text(quiet));
    }

    public static String noRecoveryReport(String cluster, Recovery recovery) {
        return "No member of %s reports the resynchronisation status: %s.".formatted(cluster, silences(recovery));
    }

    public static String recoveryIsOver(String cluster, Recovery recovery) {
        return recovery.silentNodes().isEmpty()
                ? "No volume of %s still needs resynchronisation".formatted(cluster)
                : "No member of %s has anything to resynchronise any more; not asked: %s"
                        .formatted(cluster, silences(recovery));
    }

    private static String silences(Recovery recovery) {
        StringJoiner reasons = new StringJoiner("; ");
        new TreeMap<>(recovery.silentNodes()).forEach((node, reason) -> reasons.add(node + ": " + reason));
        return reasons.toString();
    }
}
