package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Naming;
import io.quiesce.stacks.vxvm.cluster.StartState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Says what keeps a cluster from forming after its nodes have booted, what a person could do about it, and what that
 * risks. Quiesce does none of it. Pure.
 *
 * @param obstacles a clause for each node that is not ready, by its name
 * @param needsPerson whether waiting is unlikely to help
 */
public record ClusterStart(Map<String, String> obstacles, String advice, boolean needsPerson) {

    private static final String SEED =
            "GAB waits for more nodes. Switch the missing ones on, and the cluster forms by itself."
                    + " If a node must stay away, gabconfig -x on one other node seeds the cluster without it. That risks a split brain and lost data, unless the missing node is certainly off.";
    private static final String FENCING = "I/O fencing has not started; /var/VRTSvcs/log/vxfen/vxfen.log says why."
            + " If it reports a preexisting split brain, vxfenclearpre removes the stale keys. That risks lost data, unless no node uses the disks.";
    private static final String ADMINISTRATOR = "VCS has no valid configuration, and waits for an administrator."
            + " hasys -force starts it with that of one node. That discards the configuration of all others, so compare their main.cf first.";
    private static final String ENGINE =
            "VCS is not ready; /var/VRTSvcs/log/engine_A.log says why. If it has stopped, hastart starts it again.";

    /** @param dispensable the nodes without which a person has chosen to go on. They count only if they answer */
    public static ClusterStart of(Map<String, Reading<StartState>> readings, Collection<String> dispensable) {
        List<StartState> answers = readings.values().stream()
                .flatMap(reading -> reading.asOptional().stream())
                .toList();
        boolean awaitsSeeding = answers.stream().anyMatch(StartState::awaitsSeeding);
        Map<String, String> obstacles = new TreeMap<>();
        readings.forEach((node, reading) -> {
            if (reading instanceof Reading.Read<StartState>(StartState state)) {
                obstacle(state).ifPresent(clause -> obstacles.put(node, clause));
            } else if (awaitsSeeding || answers.isEmpty() || !dispensable.contains(node)) {
                obstacles.put(node, "it does not answer");
            }
        });
        if (awaitsSeeding) {
            boolean lacksNodes =
                    answers.stream().anyMatch(state -> state.seedsWith().orElse(0) > answers.size());
            return new ClusterStart(obstacles, SEED, lacksNodes);
        }
        if (answers.stream().anyMatch(StartState::awaitsFencing)) {
            return new ClusterStart(obstacles, FENCING, false);
        }
        if (answers.stream().anyMatch(state -> state.engine().endsWith("ADMIN_WAIT"))) {
            return new ClusterStart(obstacles, ADMINISTRATOR, false);
        }
        return new ClusterStart(
                obstacles, answers.stream().anyMatch(state -> obstacle(state).isPresent()) ? ENGINE : "", false);
    }

    private static Optional<String> obstacle(StartState state) {
        if (state.awaitsSeeding()) {
            String needed = state.seedsWith().isPresent()
                    ? Naming.counted(state.seedsWith().getAsInt(), "node")
                    : "a person";
            return Optional.of("GAB has not seeded, and needs " + needed);
        }
        if (state.awaitsFencing()) {
            return Optional.of("I/O fencing has not opened port b");
        }
        return Optional.of("VCS is " + state.engine())
                .filter(_ -> !Set.of("", "RUNNING").contains(state.engine()));
    }
}
