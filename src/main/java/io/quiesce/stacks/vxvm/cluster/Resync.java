package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Derives the resynchronisation of shared volumes from one member's volume states and tasks. */
public final class Resync {

    private Resync() {}

    /**
     * Maps each volume with a running or pending resynchronisation to its printed state. A task that names no known
     * volume still counts, and is listed under its own text.
     */
    public static Map<String, String> statesByVolume(Member member) {
        Map<String, String> states = new TreeMap<>();
        for (SharedVolume volume : member.volumes()) {
            if (volume.needsRecovery()) {
                states.put(volume.key(), volume.state());
            }
        }
        for (RecoveryTask task : member.tasks()) {
            if (task.isResync()) {
                List<SharedVolume> candidates = candidates(member, task);
                candidates.forEach(volume -> states.putIfAbsent(volume.key(), volume.state()));
                if (candidates.isEmpty()) {
                    states.putIfAbsent(task.object().isBlank() ? "task " + task.id() : task.object(), task.type());
                }
            }
        }
        return states;
    }

    /** Returns the progress of the member's tasks on a volume; empty if no task names the volume unambiguously. */
    static OptionalDouble percent(Member member, String key) {
        return member.tasks().stream()
                .filter(RecoveryTask::isResync)
                .filter(task -> {
                    List<SharedVolume> candidates = candidates(member, task);
                    return candidates.isEmpty()
                            ? task.object().equals(key)
                            : candidates.size() == 1 && candidates.get(0).key().equals(key);
                })
                .mapToDouble(RecoveryTask::percent)
                .max();
    }

    /**
     * Returns the volumes that a task may refer to. A task seldom names the disk group, so volumes of several groups
     * can match. In that case, volumes that need recovery are preferred.
     */
    private static List<SharedVolume> candidates(Member member, RecoveryTask task) {
        Set<String> words = new HashSet<>(List.of(task.object().strip().split("\\s+")));
        List<SharedVolume> named = member.volumes().stream()
                .filter(volume -> words.contains(volume.key()) || words.contains(volume.name()))
                .toList();
        List<SharedVolume> inNamedGroup =
                preferring(named, volume -> words.contains(volume.key()) || words.contains(volume.group()));
        return preferring(inNamedGroup, SharedVolume::needsRecovery);
    }

    private static List<SharedVolume> preferring(List<SharedVolume> all, Predicate<SharedVolume> preferred) {
        List<SharedVolume> fewer = all.stream().filter(preferred).toList();
        return fewer.isEmpty() ? all : fewer;
    }
}
