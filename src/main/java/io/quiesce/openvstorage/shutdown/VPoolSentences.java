package io.quiesce.openvstorage.shutdown;

import static io.quiesce.openvstorage.shutdown.SurveySentences.listed;

import io.quiesce.openvstorage.volumes.PoolFault;
import io.quiesce.openvstorage.volumes.Volume;
import io.quiesce.openvstorage.volumes.VolumeState;
import io.quiesce.plan.Naming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The texts of {@link VPoolFindings}. */
final class VPoolSentences {

    static final String POOL_UNLISTED = "No node could list the volumes of this vPool: what lies in it is not known.";
    static final String TOO_OLD_TO_LIST_CLIENTS = "Nobody can know whether other machines use this vPool over"
            + " the network: its volumedriver is older than 6.1. Make sure that none does, or its disks go away.";

    private VPoolSentences() {}

    static String nodeUnlisted(String why) {
        return "The volumes of the node could not be listed: " + why + ".";
    }

    static String poolFault(PoolFault fault) {
        return "The volumes of %s could not be listed here (%s): %s"
                .formatted(fault.vpool(), fault.state().word(), fault.why());
    }

    static String ownerIsSilent(List<Volume> volumes, List<String> silentNodes, Map<String, String> disks) {
        return "How %s %s stays unknown, since %s did not answer and may own %s: %s"
                .formatted(
                        Naming.counted(volumes.size(), "volume"),
                        Naming.verb(volumes.size(), "is", "are"),
                        listed(silentNodes),
                        Naming.verb(volumes.size(), "it", "them"),
                        namesAndErrors(volumes, disks));
    }

    static String cannotBeFlushed(List<Volume> volumes, VolumeState state, Map<String, String> disks) {
        return "%s cannot be flushed, %s: %s"
                .formatted(Naming.counted(volumes.size(), "volume"), state.word(), namesAndErrors(volumes, disks));
    }

    static String dtlLags(List<Volume> volumes) {
        return "The distributed transaction log is not in step: %s."
                .formatted(listed(volumes, volume -> volume.id() + " " + volume.dtl()));
    }

    static String nfsUnread(String why) {
        return "Whether other machines use its storage over NFS is not known: " + why + ". Make sure that none does.";
    }

    static String outsideClients(Map<String, Set<String>> usesByAddress) {
        String clients = listed(usesByAddress.entrySet(), use -> use.getKey() + " (" + listed(use.getValue()) + ")");
        return "Other machines use its storage over the network: " + clients
                + ". Stop what runs there first, or its disks go away.";
    }

    static String oldSnapshots(List<Volume> volumes) {
        List<String> snapshots = new ArrayList<>();
        volumes.forEach(volume -> volume.snapshots().forEach(name -> snapshots.add(volume.id() + ": " + name)));
        return "Snapshots of earlier runs were left behind: " + listed(snapshots) + ".";
    }

    private static String namesAndErrors(List<Volume> volumes, Map<String, String> disks) {
        return listed(volumes, volume -> {
            String disk = disks.get(volume.key());
            String name = disk == null ? volume.id() : disk + ", " + volume.id();
            return name + volume.why().map(error -> " (" + error + ")").orElse("");
        });
    }
}
