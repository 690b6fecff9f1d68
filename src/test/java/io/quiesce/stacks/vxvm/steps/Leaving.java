package io.quiesce.stacks.vxvm.steps;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.CvmRole;
import io.quiesce.stacks.vxvm.cluster.GabPorts;
import io.quiesce.stacks.vxvm.cluster.IdMap;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.Resource;
import io.quiesce.stacks.vxvm.vcs.Resources;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SharedStorage;
import io.quiesce.stacks.vxvm.vcs.SystemLimits;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** vx3 leaves a cluster of three, and vx1 takes over its roles. */
public final class Leaving {

    public static final ClusterMount DATA = new ClusterMount("oradg/oravol", "/data", "", false, "", "vx1.lab", "");
    public static final ClusterMount MONDAY = new ClusterMount("oradg/oravol", "/monday", "monday", false, "", "", "");
    public static final VolumeUsage CLOSED = new VolumeUsage(1, List.of(), List.of(), Map.of(), Map.of(), Map.of());

    private Leaving() {}

    public static LeavePlan plan(List<GroupMove> moves, List<PrimaryMove> primaries, String newMaster) {
        return new LeavePlan(
                "vx",
                "vx3",
                "vx3.lab",
                Actor.VCS,
                "cvm",
                moves,
                List.of(),
                List.of(MONDAY, DATA),
                primaries,
                newMaster,
                List.of("vx1", "vx2"),
                "",
                List.of(),
                List.of());
    }

    public static LeavePlan plan() {
        return plan(List.of(), List.of(), "");
    }

    public static VolumeUsage mounted(ClusterMount... mounts) {
        return new VolumeUsage(1, List.of(), List.of(mounts), Map.of(), Map.of(), Map.of());
    }

    public static Membership membership(MembershipState state, Integer... leavers) {
        return new Membership(
                state,
                "",
                OptionalInt.of(2),
                OptionalInt.of(0),
                Set.of(0, 1, 2),
                Set.of(),
                Set.of(leavers),
                "0x1",
                false);
    }

    public static Member member(String node, CvmRole role, String master, Integer... leavers) {
        return new Member(
                node,
                node + ".lab",
                membership(MembershipState.MEMBER, leavers),
                new IdMap(List.of()),
                new ClusterMode(true, role, Optional.of(master), Optional.empty()),
                false,
                OptionalInt.empty(),
                List.of(),
                List.of(),
                Layout.NONE,
                List.of(),
                Map.of(),
                GabPorts.NONE,
                Actor.VCS,
                Optional.empty(),
                List.of());
    }

    public static Vcs vcs(String group, boolean frozen, String type, String... states) {
        return new Vcs(
                Map.of(),
                Set.of(),
                List.of(new ServiceGroup(
                        group,
                        true,
                        frozen,
                        List.of("vx3.lab"),
                        Map.of("vx3.lab", Set.of(states)),
                        new Resources(List.of(new Resource(
                                group + "_res",
                                type,
                                true,
                                true,
                                Set.of(),
                                Set.of(),
                                Map.of(),
                                Set.of(),
                                Set.of(),
                                type.equals("CFSMount") ? SharedStorage.MOUNT : SharedStorage.NONE))),
                        List.of(),
                        Set.of(),
                        Set.of())),
                List.of(),
                "",
                List.of(),
                SystemLimits.NONE);
    }

    public static <T> Reading<T> silent() {
        return new Reading.NotRead<>("no route", new NotStarted(Reason.UNREACHABLE, "no route"));
    }

    public static <T> Reading<T> read(T value) {
        return new Reading.Read<>(value);
    }
}
