package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.basics.Json;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.StoppedPrograms;
import io.quiesce.stacks.vxvm.probes.GroupPrograms;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/**
 * A wait for the holders of shared volumes on one system. A step hands it to the phase <i>drain-mounts</i> in a variable.
 * That only says what to watch: the step decides for itself afterwards whether VCS may unmount.
 *
 * @param node the inventory's name of the system
 * @param group the service group whose mounts are drained; empty for {@link Scope#NODE}
 * @param isReturn whether the groups are on their way back
 * @param watched the active service groups that must neither fault nor go away meanwhile, each with whether it was
 *     flagged as faulted before
 */
public record MountDrain(
        Scope scope, String node, String system, String group, boolean isReturn, Map<String, Boolean> watched) {

    /** Which holders are waited for. */
    public enum Scope {
        /** Those of any shared volume that cannot belong to a program which the run is still going to stop. */
        NODE,
        /** The same, for the mounts of the group. */
        FOREIGN_OF_GROUP,
        /** All that VCS would cut off by taking the group offline. */
        GROUP
    }

    public MountDrain {
        watched = Map.copyOf(watched);
    }

    /** Returns the wait for the leaving node as a whole, which watches no group. */
    public static MountDrain ofNode(LeavePlan plan) {
        return new MountDrain(Scope.NODE, plan.node(), plan.host(), "", false, Map.of());
    }

    /** Reads the variable; empty if no wait has been handed on. */
    public static Optional<MountDrain> parse(String text) {
        return text.isBlank() ? Optional.empty() : Optional.of(Json.read("awaitedHolders", text, MountDrain.class));
    }

    /** Returns a watched group that has faulted or gone offline on the system since the wait began. */
    public Optional<ServiceGroup> disturbedGroup(Vcs vcs) {
        return vcs.groups().stream()
                .filter(one -> watched.containsKey(one.name()))
                .filter(one ->
                        !one.isActive(system) || (one.isFaulted(system) && !watched.getOrDefault(one.name(), true)))
                .findFirst();
    }

    /** Returns a row for each holder that is waited for. Asks VCS about its programs only if that can matter. */
    public List<DrainRow> holders(NodeRound round, GroupWork work, Vcs vcs, VolumeUsage usage) {
        return holders(work, vcs, usage, SingletonSupplier.of(() -> GroupPrograms.read(round.runner(), round.node())));
    }

    List<DrainRow> holders(GroupWork work, Vcs vcs, VolumeUsage usage, Supplier<ResourceClaims> claims) {
        boolean isPeer = !system.equals(work.host());
        VolumeUsage inScope = scope == Scope.NODE
                ? usage
                : vcs.group(group)
                        .map(found -> HeldVolumes.ofGroup(usage, found))
                        .orElseGet(() -> usage.keeping((volume, holder) -> false));
        List<Holder> all = usage.allHolders();
        VolumeUsage awaited = inScope.keeping((volume, holder) -> {
            if (holder.isMount()) {
                // the run unmounts these itself, but only on its own node
                return isPeer && scope == Scope.GROUP;
            }
            return scope == Scope.GROUP
                    ? !work.stopsInOneGo(group)
                            || !StoppedPrograms.of(vcs, system, List.of(group), List.of(), claims.get())
                                    .contains(holder)
                    : work.stoppedOn(system, node, vcs, claims.get()).isForeign(holder, all);
        });
        return isPeer ? HeldVolumes.onPeer(node, awaited) : HeldVolumes.users(node, awaited);
    }
}
