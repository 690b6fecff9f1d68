package io.quiesce.stacks.openvstorage.volumes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A volume as one node sees it.
 *
 * @param owner the storagedriver id ({@code <vpool><machine id>}) of its owner; empty if not known
 * @param state its state as this node reports it
 * @param dtl the state of its distributed transaction log, such as {@code OK_SYNC}; empty when unknown
 * @param waitingBytes the size of the snapshot being written to the backend: an upper bound of the unflushed data
 * @param snapshots its snapshots with the prefix that was asked for
 * @param why the volumedriver's error message, if there was one
 */
public record Volume(
        String vpool,
        String id,
        Optional<String> owner,
        VolumeState state,
        String dtl,
        OptionalLong sizeBytes,
        OptionalLong waitingBytes,
        List<String> snapshots,
        Optional<String> why) {

    public Volume {
        snapshots = List.copyOf(snapshots);
    }

    /** Returns {@code vpool/id}, which identifies the volume in its cluster. */
    public String key() {
        return vpool + "/" + id;
    }

    Volume with(VolumeState other) {
        return new Volume(vpool, id, owner, other, dtl, sizeBytes, waitingBytes, snapshots, why);
    }

    /** Templates and deleted volumes have no writes that could be lost. */
    public boolean takesWrites() {
        return state != VolumeState.TEMPLATE && state != VolumeState.GONE;
    }

    public boolean hasLaggingDtl() {
        return dtl.equals("DEGRADED") || dtl.equals("CATCHUP");
    }

    boolean reportedByOwner() {
        return owner.isPresent() && state.local();
    }
}
