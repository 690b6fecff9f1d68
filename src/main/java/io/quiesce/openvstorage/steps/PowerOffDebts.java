package io.quiesce.openvstorage.steps;

import io.quiesce.command.Target;
import io.quiesce.openvstorage.Flush;
import io.quiesce.openvstorage.OpenVStorage;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.openvstorage.ShutdownPlan.NodeEntry;
import io.quiesce.openvstorage.VirtualMachine;
import io.quiesce.openvstorage.Volume;
import io.quiesce.openvstorage.VolumeState;
import io.quiesce.plan.Naming;
import io.quiesce.steps.Failures;
import io.quiesce.steps.Sighting;
import io.quiesce.work.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the debts that forbid a power-off: promises of the approved plan that are neither fulfilled nor knowingly left
 * out. The result does not depend on which diagram or request led to the power-off. Pure.
 *
 * @param plan the approved plan
 * @param record the progress of the run
 * @param leftOut the nodes, vPools and volumes (as {@code vpool/id}) that people decided to go on without
 */
record PowerOffDebts(ShutdownPlan plan, ShutdownRecord record, Set<String> leftOut) {

    static final String SKIPPING = "These nodes stay on; the run goes on with the rest.";

    private static final String STEP = "Power off nodes";
    private static final String ALL_STAY_ON = "The nodes stay on.";
    private static final int NAMED = 5;

    PowerOffDebts {
        leftOut = Set.copyOf(leftOut);
    }

    /** Returns the first debt; empty if the nodes may be powered off. */
    Optional<Failure> first(BeforePowerOff seen) {
        return (seen.isFirst() ? flush(seen) : Optional.<Failure>empty())
                .or(() -> seen.volumes().flatMap(volumes -> volumes(volumes, seen.forced())))
                .or(() -> machines(seen))
                .or(() -> seen.quorumLost()
                        .map(why -> Failures.onNodes(
                                STEP, Map.of(new Target(plan.cluster(), plan.server()), why), "The server stays on.")))
                .or(() -> earlier(seen.earlier()));
    }

    /** Whether the first debt is a snapshot on its way to the backend. That debt clears by itself within minutes. */
    boolean isOnItsWay(BeforePowerOff seen) {
        Optional<Failure> arriving =
                seen.forced() ? Optional.empty() : seen.volumes().flatMap(this::halfWay);
        return arriving.isPresent() && first(seen).equals(arriving);
    }

    /** Reading the state of a volume needs Arakoon, and Arakoon needs a majority of the masters. */
    boolean canVolumesBeAsked() {
        long off = mastersOff();
        // count from the record too: a master that was left out of the plan still answers
        long masters = record.roles().values().stream()
                .filter(OpenVStorage.MASTER.word()::equals)
                .count();
        return off == 0 || 2 * off < Math.max(masters, plan.masters().size());
    }

    private long mastersOff() {
        return plan.masters().stream()
                .filter(master -> record.isStopped(master.node()))
                .count();
    }

    /** Once a master is off, silence must not halt the shutdown: some Arakoon clusters span only a few masters. */
    private Optional<Failure> volumes(Flush.Sample sample, boolean forced) {
        return (mastersOff() == 0 ? snapshots(sample) : Optional.<Failure>empty())
                .or(() -> forced ? Optional.empty() : halfWay(sample));
    }

    private Optional<Failure> flush(BeforePowerOff seen) {
        List<String> promised = promised();
        if (promised.isEmpty() || seen.forced()) {
            return Optional.empty();
        }
        if (seen.flush().isEmpty()) {
            return owed(
                    "The plan promised to flush %s, and this run has not flushed any: %s. No node goes off before."
                            .formatted(Naming.counted(promised.size(), "volume"), Naming.some(promised, NAMED)),
                    List.of());
        }
        long left = seen.flush().get(seen.flush().size() - 1).left();
        return left == 0
                ? Optional.empty()
                : owed(
                        "%s of this run %s not flushed. No node goes off before."
                                .formatted(Naming.counted(left, "volume"), Naming.verb(left, "is", "are")),
                        List.of());
    }

    private List<String> promised() {
        List<String> promised = new ArrayList<>();
        for (ShutdownPlan.Pool pool : plan.pools()) {
            if (!leftOut.contains(pool.node()) && !leftOut.contains(pool.vpool())) {
                pool.volumes().stream()
                        .map(volume -> pool.vpool() + "/" + volume)
                        .filter(volume -> !leftOut.contains(volume))
                        .forEach(promised::add);
            }
        }
        return promised;
    }

    private Optional<Failure> snapshots(Flush.Sample sample) {
        Optional<Failure> silence = FlushOf.silence(STEP, sample, Set.copyOf(record.leftOut()));
        if (silence.isPresent()) {
            return silence.map(failure -> failure.skippedBy(ALL_STAY_ON));
        }
        List<String> left = sample.volumes().stream()
                .filter(volume -> !volume.snapshots().isEmpty())
                .map(Volume::key)
                .toList();
        return left.isEmpty()
                ? Optional.empty()
                : owed(
                        "Snapshots of this run are still there: " + String.join(", ", left)
                                + ". No node goes off before they are gone.",
                        left);
    }

    /** Open vStorage keeps making snapshots. A volume may fail to start if its last snapshot is only half uploaded. */
    private Optional<Failure> halfWay(Flush.Sample sample) {
        List<String> busy = sample.volumes().stream()
                .filter(volume -> volume.state() == VolumeState.PENDING && !leftOut.contains(volume.vpool()))
                .map(Volume::key)
                .filter(volume -> !leftOut.contains(volume))
                .toList();
        return busy.isEmpty()
                ? Optional.empty()
                : owed(
                        "A new snapshot is on its way to the backend: %s. No node goes off before it has arrived."
                                .formatted(Naming.some(busy, NAMED)),
                        busy);
    }

    private static Optional<Failure> owed(String text, List<String> things) {
        return Optional.of(new Failure(STEP, "", "", "", text, ALL_STAY_ON, things));
    }

    /** A person may have started a virtual machine during the flush, or while other nodes were powering off. */
    private Optional<Failure> machines(BeforePowerOff seen) {
        Map<Target, String> owed = new TreeMap<>();
        seen.notKnown()
                .forEach((target, why) ->
                        owed.put(target, "whether virtual machines run there is not known: %s".formatted(why)));
        seen.machines()
                .forEach((target, machines) -> owed.put(
                        target,
                        "%s: not at rest. What was written since the flush is not in the backend: stop it and retry, or abandon and shut down anew to have that flushed too"
                                .formatted(machines.stream()
                                        .map(VirtualMachine::name)
                                        .collect(Collectors.joining(", ")))));
        owed.keySet().removeIf(target -> leftOut.contains(target.node()));
        return onNodes(owed);
    }

    private Optional<Failure> earlier(Map<Target, Sighting> earlier) {
        Map<Target, String> up = new TreeMap<>();
        earlier.forEach((target, seen) -> {
            // the route to a stopped node may lead through a host that was powered off later
            if (!seen.isDown() && !(seen.isNoWay() && record.isStopped(target.node()))) {
                up.put(
                        target,
                        "it is not down, and the plan has it go before"
                                + seen.bothSides().map(text -> ": " + text).orElse(""));
            }
        });
        return onNodes(up);
    }

    private static Optional<Failure> onNodes(Map<Target, String> owed) {
        return owed.isEmpty() ? Optional.empty() : Optional.of(Failures.onNodes(STEP, owed, SKIPPING));
    }

    /**
     * The nodes that go before these: extras before masters, one master after the other, and backend nodes last.
     *
     * @param going the nodes that are to go off now
     */
    List<Target> before(Set<String> going) {
        List<String> order = new ArrayList<>();
        plan.extras().stream().map(NodeEntry::node).forEach(order::add);
        int extras = order.size();
        plan.masters().stream().map(NodeEntry::node).forEach(order::add);
        int masters = order.size();
        int first = plan.backends().stream().map(NodeEntry::node).anyMatch(going::contains)
                ? masters
                : order.stream()
                        .filter(going::contains)
                        .mapToInt(order::indexOf)
                        .min()
                        .orElse(0);
        return order.subList(0, first < extras ? 0 : first).stream()
                .filter(node -> !leftOut.contains(node))
                .map(node -> new Target(plan.cluster(), node))
                .toList();
    }
}
