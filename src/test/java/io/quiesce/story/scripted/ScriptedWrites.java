package io.quiesce.story.scripted;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The writes and snapshots of the volumes of {@link ScriptedOpenVStorage}. A volume is named after its node. Each begins
 * with writes that are not in the backend, and only a snapshot takes them there.
 */
public final class ScriptedWrites {

    private record Snapshot(String volume, String name, Instant arrives) {}

    private final ScriptedOpenVStorage hosts;
    private final Set<String> written = new HashSet<>(ScriptedOpenVStorage.STORAGE_NODES);
    private final List<Snapshot> snapshots = new ArrayList<>();
    /** Deleting a snapshot does not end its upload. */
    private final Set<Snapshot> uploads = new HashSet<>();

    private Duration uploadTakes = Duration.ZERO;

    ScriptedWrites(ScriptedOpenVStorage hosts) {
        this.hosts = hosts;
    }

    public synchronized void setUploadTime(Duration time) {
        uploadTakes = time;
    }

    /** Whether the backend lacks something that was written to the volume. */
    public synchronized boolean isUnflushed(String volume) {
        return written.contains(volume) || isUploading(volume);
    }

    public synchronized Set<String> snapshotNames() {
        return snapshots.stream().map(Snapshot::name).collect(Collectors.toSet());
    }

    synchronized Set<String> withSnapshot() {
        return snapshots.stream().map(Snapshot::volume).collect(Collectors.toSet());
    }

    synchronized void delete(String volume, String name) {
        snapshots.removeIf(snapshot -> snapshot.volume().equals(volume)
                && (snapshot.name().equals(name) || snapshot.name().startsWith(name + ".early-")));
    }

    public synchronized void write(String volume) {
        written.add(volume);
    }

    synchronized List<String> snapshots(String volume, String prefix) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.volume().equals(volume))
                .map(Snapshot::name)
                .filter(name -> name.startsWith(prefix))
                .toList();
    }

    /** @param isInUse whether a guest goes on writing after the snapshot */
    synchronized void snapshot(String volume, String name, boolean isInUse) {
        Snapshot snapshot = new Snapshot(volume, name, hosts.timeOn(volume).plus(uploadTakes));
        snapshots.add(snapshot);
        uploads.add(snapshot);
        if (!isInUse) {
            written.remove(volume);
        }
    }

    synchronized boolean isUploading(String volume) {
        uploads.removeIf(upload -> hosts.reachesBackend(upload.volume())
                && !hosts.timeOn(upload.volume()).isBefore(upload.arrives()));
        return uploads.stream().anyMatch(upload -> upload.volume().equals(volume));
    }
}
