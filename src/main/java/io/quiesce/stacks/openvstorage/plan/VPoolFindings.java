package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.volumes.PoolFault;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what the volumes of the leaving nodes, and their clients, mean for a shutdown. Pure. */
final class VPoolFindings {

    private final PreflightReadings preflight;
    private final List<Finding> findings = new ArrayList<>();

    private VPoolFindings(PreflightReadings preflight) {
        this.preflight = preflight;
    }

    static List<Finding> find(PreflightReadings preflight, List<Target> leaving, VolumeSample sample) {
        VPoolFindings rules = new VPoolFindings(preflight);
        sample.notRead().forEach(rules::reportUnlistedNode);
        sample.faults().forEach(rules::reportPoolFaults);
        sample.silentPools().forEach(vpool -> rules.findings.add(needsConsent(vpool, VPoolCode.POOL_UNLISTED)));
        sample.volumesByVPool().forEach((vpool, volumes) -> {
            rules.checkStuckVolumes(vpool, volumes);
            rules.checkOldSnapshots(vpool, volumes);
            rules.checkTransactionLogs(vpool, volumes);
        });
        leaving.forEach(rules::reportUnlistedClients);
        rules.findings.addAll(new Clients(preflight, Set.of()).find(leaving));
        return rules.findings;
    }

    private void reportUnlistedNode(Target target, String why) {
        findings.add(needsConsent(target.node(), VPoolCode.NODE_UNLISTED, why).withKind("volumes"));
    }

    private void reportPoolFaults(Target target, List<PoolFault> faults) {
        for (PoolFault fault : faults) {
            findings.add(needsConsent(
                            target.node(),
                            VPoolCode.POOL_FAULT,
                            fault.vpool(),
                            fault.state().word(),
                            fault.why())
                    .withKind("volumes of " + fault.vpool()));
        }
    }

    private void checkStuckVolumes(String vpool, List<Volume> volumes) {
        List<String> silentNodes = NodeReadings.failures(preflight.nodes()).keySet().stream()
                .filter(target -> !preflight.off().contains(target))
                .map(Target::node)
                .sorted()
                .toList();
        Map<VolumeState, List<Volume>> stuckByState =
                volumes.stream().filter(volume -> volume.state().stuck()).collect(Collectors.groupingBy(Volume::state));
        stuckByState.forEach((state, stuck) -> {
            List<String> names = namesAndErrors(stuck);
            Finding finding = state == VolumeState.UNOWNED && !silentNodes.isEmpty()
                    ? needsConsent(vpool, VPoolCode.OWNER_IS_SILENT, names, silentNodes)
                    : needsConsent(vpool, VPoolCode.CANNOT_BE_FLUSHED, names, state.word());
            findings.add(finding.withKind("not flushed, " + state.word()));
        });
    }

    private List<String> namesAndErrors(List<Volume> volumes) {
        Map<String, String> disks = preflight.diskNames();
        return volumes.stream()
                .map(volume -> {
                    String disk = disks.get(volume.key());
                    String name = disk == null ? volume.id() : disk + ", " + volume.id();
                    return name + volume.why().map(error -> " (" + error + ")").orElse("");
                })
                .toList();
    }

    private void checkOldSnapshots(String vpool, List<Volume> volumes) {
        List<String> snapshots = volumes.stream()
                .flatMap(volume -> volume.snapshots().stream().map(name -> volume.id() + ": " + name))
                .toList();
        if (!snapshots.isEmpty()) {
            findings.add(informs(vpool, VPoolCode.OLD_SNAPSHOTS, snapshots));
        }
    }

    private void checkTransactionLogs(String vpool, List<Volume> volumes) {
        List<String> lagging = volumes.stream()
                .filter(Volume::hasLaggingDtl)
                .map(volume -> volume.id() + " " + volume.dtl())
                .toList();
        if (!lagging.isEmpty()) {
            findings.add(informs(vpool, VPoolCode.DTL_LAGS, lagging));
        }
    }

    /** Reports the vPools whose volumedriver is too old to list its clients. */
    private void reportUnlistedClients(Target target) {
        for (String vpool :
                preflight.volumesOn(target).map(VolumeReport::tooOld).orElse(Set.of())) {
            findings.add(informs(vpool, VPoolCode.TOO_OLD_TO_LIST_CLIENTS));
        }
    }
}
