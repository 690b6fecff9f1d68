package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether data that a shutdown left on a node has reached the backend. The proof is a new snapshot, made on
 * that node: it arrives after all earlier writes. Pure.
 */
public final class FlushProof {

    private FlushProof() {}

    /** Returns why the data may not be in the backend, as the end of a sentence; empty if it has arrived. */
    public static Optional<String> doubt(UnflushedWrites data, VolumeSample sample) {
        return doubts(data, sample).values().stream().findFirst();
    }

    /** Returns the doubt about each volume that has one, in the order of the volumes. */
    public static Map<String, String> doubts(UnflushedWrites data, VolumeSample sample) {
        Map<String, Volume> seen = sample.volumes().stream().collect(Collectors.toMap(Volume::key, volume -> volume));
        Map<String, String> doubts = new LinkedHashMap<>();
        for (String key : data.volumes()) {
            doubtAbout(data.node(), key, Optional.ofNullable(seen.get(key)), sample)
                    .ifPresent(why -> doubts.put(key, why));
        }
        return doubts;
    }

    private static Optional<String> doubtAbout(String node, String key, Optional<Volume> volume, VolumeSample sample) {
        if (volume.isEmpty()) {
            // a volume counts as deleted only if every listing succeeded and shows other volumes of its vPool, because
            // a node may have lost the whole vPool
            boolean isListed = sample.notRead().isEmpty()
                    && sample.faults().isEmpty()
                    && sample.volumes().stream().anyMatch(other -> key.startsWith(other.vpool() + "/"));
            return isListed ? Optional.empty() : Optional.of("the volumes could not be listed");
        }
        VolumeState state = volume.get().state();
        if (!volume.get().takesWrites()) {
            return Optional.empty();
        }
        Target holder = sample.holders().get(key);
        if (holder == null || (!node.isEmpty() && !holder.node().equals(node))) {
            return Optional.of("the volume %s does not run there".formatted(key));
        }
        if (state.stuck()) {
            return Optional.of("the volume %s is %s".formatted(key, state.word()));
        }
        return state == VolumeState.FLUSHED ? Optional.empty() : Optional.of("the upload has not finished");
    }

    /** Whether waiting can still bring the proof for one of the volumes. */
    public static boolean isUploading(UnflushedWrites data, VolumeSample sample) {
        return sample.volumes().stream()
                .anyMatch(volume ->
                        data.volumes().contains(volume.key()) && volume.state().outstanding());
    }
}
