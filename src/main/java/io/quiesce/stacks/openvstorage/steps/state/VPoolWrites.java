package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbe;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import io.quiesce.steps.support.RecordPerRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Tests the mounted vPools of nodes with a write, and records where test files may remain. Thread-safe. */
@Component
public final class VPoolWrites {

    private final RecordPerRun<HealthRecord> healthRecords;

    VPoolWrites(RecordPerRun<HealthRecord> healthRecords) {
        this.healthRecords = healthRecords;
    }

    /** Returns the outcomes by node and vPool. A vPool that is not mounted has none. */
    public Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probe(
            StepContext context, Map<Target, NodeFacts> nodes) {
        Map<Target, List<VPool>> mounted =
                mountedVPools(nodes, context.cluster().vpools());
        if (mounted.isEmpty()) {
            return Map.of();
        }
        List<String> places = new ArrayList<>();
        mounted.forEach((target, vpools) -> vpools.forEach(vpool -> places.add(target.node() + "/" + vpool.name())));
        healthRecords.update(context.runId(), record -> record.withMoreProbed(places));
        VPoolProbe probe = new VPoolProbe(context.runner());
        String mark = LeftoverNames.runMark(context.runId());
        Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probes = context.fanOut()
                .runOnEach(mounted.keySet(), target -> {
                    Map<String, Reading<VPoolProbeOutcome>> byVPool = new TreeMap<>();
                    for (VPool vpool : mounted.getOrDefault(target, List.of())) {
                        byVPool.put(vpool.name(), Reading.readable(() -> probe.probe(target, vpool, mark)));
                    }
                    return byVPool;
                });
        healthRecords.update(context.runId(), record -> record.afterProbes(places, placesWithFiles(probes)));
        return probes;
    }

    private static Map<Target, List<VPool>> mountedVPools(Map<Target, NodeFacts> nodes, List<VPool> vpools) {
        Map<Target, List<VPool>> mounted = new TreeMap<>();
        nodes.forEach((target, facts) -> {
            for (VPool vpool : vpools) {
                if (facts.serves(vpool.name()) && facts.vpools().get(vpool.name()) == MountStatus.MOUNTED) {
                    mounted.computeIfAbsent(target, any -> new ArrayList<>()).add(vpool);
                }
            }
        });
        return mounted;
    }

    /** Returns each {@code node/vpool} where files may remain. A probe that did not answer may have left some. */
    private static List<String> placesWithFiles(Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probes) {
        List<String> places = new ArrayList<>();
        probes.forEach((target, vpools) -> vpools.forEach((vpool, reading) -> {
            Optional<VPoolProbeOutcome> outcome = reading.asOptional();
            if (outcome.isEmpty() || !outcome.get().remainingFiles().isEmpty()) {
                places.add(target.node() + "/" + vpool);
            }
        }));
        return places;
    }
}
