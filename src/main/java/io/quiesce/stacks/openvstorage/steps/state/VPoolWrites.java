package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbe;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tests the mounted vPools of nodes with a write, and records where test files may remain. */
public final class VPoolWrites {

    private VPoolWrites() {}

    /** Returns the outcomes by node and vPool. A vPool that is not mounted has none. */
    public static Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probe(Run run, Map<Target, NodeFacts> nodes) {
        Map<Target, List<VPool>> mounted = mountedVPools(nodes, run.cluster().vpools());
        if (mounted.isEmpty()) {
            return Map.of();
        }
        List<String> places = new ArrayList<>();
        mounted.forEach((target, vpools) -> vpools.forEach(vpool -> places.add(target.node() + "/" + vpool.name())));
        run.memory().change(HealthRecord.MEMO, record -> record.withMoreProbed(places));
        VPoolProbe probe = new VPoolProbe(run.runner());
        String mark = LeftoverNames.runMark(run.id());
        Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probes = run.nodes(mounted.keySet())
                .ask(target -> {
                    Map<String, Reading<VPoolProbeOutcome>> byVPool = new TreeMap<>();
                    for (VPool vpool : mounted.getOrDefault(target, List.of())) {
                        byVPool.put(vpool.name(), Reading.readable(() -> probe.probe(target, vpool, mark)));
                    }
                    return byVPool;
                });
        run.memory().change(HealthRecord.MEMO, record -> record.afterProbes(places, placesWithFiles(probes)));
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
