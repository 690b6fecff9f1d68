package io.quiesce.steps.machines;

import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_REBOOT;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.lock.NodeBoots;
import io.quiesce.run.lock.NodeBoots.KnownBoot;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Detects unexpected reboots: those that the run did not request and nobody has accepted. After one, the plan may no
 * longer fit, because stopped services run again and a power failure may be over. Thread-safe.
 */
@Component
public final class RebootDetector {

    /** The prefix of a decision's objects that stand for boots. */
    static final String OBJECT_PREFIX = "boot:";

    private static final String STEP = "Check for reboots";
    private static final int MAX_NAMED = 20;

    private final NodeBoots boots;
    private final NodeMachines machines;
    private final Decisions decisions;
    private final FanOut everywhere;

    RebootDetector(
            NodeBoots boots, NodeMachines machines, Decisions decisions, @Qualifier("everywhere") FanOut everywhere) {
        this.boots = boots;
        this.machines = machines;
        this.decisions = decisions;
        this.everywhere = everywhere;
    }

    /**
     * Whether the host has rebooted unexpectedly. The id of a requested or accepted boot is stored as the known one.
     *
     * @param strict whether a node that the run told to go down should have stayed down
     */
    boolean isUnexpected(String runId, SeenMachine seen, boolean strict) {
        KnownBoot known = boots.find(runId, seen.node()).orElse(null);
        if (known == null) {
            boots.saveIfAbsent(runId, seen);
        } else if (!seen.bootId().isEmpty() && !seen.bootId().equals(known.id())) {
            boolean wasRequested = known.rebootRequested() && !strict;
            if (!wasRequested && !accepted(runId).contains(object(seen))) {
                return true;
            }
            boots.replace(runId, seen);
        }
        return false;
    }

    /**
     * Probes the nodes that should not have rebooted, and returns those that have. Unreachable nodes and nodes with a
     * different machine identity are left to the steps.
     */
    List<SeenMachine> unexpected(String runId, String cluster, CommandRunner runner, boolean strict) {
        return unexpected(runId, Target.listOf(cluster, boots.findNodes(runId, strict)), runner, strict);
    }

    /** Returns the nodes that should not have rebooted. */
    List<String> watchedNodes(String runId) {
        return boots.findNodes(runId, false);
    }

    /** Returns the boot in which a node should be; empty if that is unknown, or if another boot would be in order. */
    Optional<String> expectedBoot(String runId, String node) {
        return boots.find(runId, node)
                .filter(known -> !known.rebootRequested())
                .filter(known -> accepted(runId).stream().noneMatch(boot -> boot.startsWith(prefixOf(node))))
                .map(KnownBoot::id);
    }

    List<SeenMachine> unexpected(String runId, List<Target> targets, CommandRunner runner, boolean strict) {
        if (targets.isEmpty()) {
            return List.of();
        }
        Map<String, NodeMachine> approved = machines.findApproved(runId);
        return everywhere.runOnEach(targets, target -> MachineProbe.read(target, runner)).values().stream()
                .flatMap(reading -> reading.asOptional().stream())
                .filter(seen ->
                        MachineFindings.isSame(seen.machine(), approved.getOrDefault(seen.node(), seen.machine())))
                .filter(seen -> isUnexpected(runId, seen, strict))
                .toList();
    }

    /** Probes the nodes of the run. A retry with the failure's objects accepts the reboots. */
    public Optional<Failure> findUnexpected(Run run) {
        return Optional.of(unexpected(run.id(), run.clusterName(), run.runner(), false))
                .filter(rebooted -> !rebooted.isEmpty())
                .map(RebootDetector::failure);
    }

    /** Whether one of these nodes has rebooted without the run's request, even if a person has accepted that. */
    public boolean hasRebootedUnexpectedly(Run run, List<String> nodes) {
        Stream<String> now = unexpected(run.id(), run.clusterName(), run.runner(), false).stream()
                .map(RebootDetector::object);
        return Stream.concat(now, accepted(run.id()).stream())
                .anyMatch(boot -> nodes.stream().anyMatch(node -> boot.startsWith(prefixOf(node))));
    }

    /**
     * Marks the node's next boot as expected, and returns false if it already was. Call it before the command is sent,
     * since the engine may die right after.
     */
    boolean request(String runId, String node) {
        boolean isNew =
                boots.find(runId, node).filter(KnownBoot::rebootRequested).isEmpty();
        boots.setRebootRequested(runId, node, true);
        return isNew;
    }

    public void withdrawRequest(String runId, String node) {
        boots.setRebootRequested(runId, node, false);
    }

    /** Accepts the node's next boot, whoever powers it on. For a node that the run switches on or waits for. */
    public void awaitBoot(Run run, String node) {
        boots.forget(run.id(), node);
    }

    /** Reads the boot of a node that has come up, so that a further reboot is noticed. */
    public void cameUp(Run run, Target target) {
        if (boots.find(run.id(), target.node()).map(KnownBoot::rebootRequested).orElse(true)) {
            MachineProbe.read(target, run.runner()).asOptional().ifPresent(seen -> isUnexpected(run.id(), seen, false));
        }
    }

    /** Accepts the boot into which the run has rebooted a node, so that later changes pass. */
    public void accept(Run run, SeenMachine seen) {
        boots.replace(run.id(), seen);
        boots.setRebootRequested(run.id(), seen.node(), false);
    }

    private Set<String> accepted(String runId) {
        return decisions.forRun(runId).objects(decision -> decision.is(Decision.RETRY));
    }

    /**
     * Builds the failure for unexpected reboots. Its objects are boot ids, so that the answer covers no later reboot.
     * It marks no node as silent, so it is never retried automatically.
     */
    static Failure failure(List<SeenMachine> rebooted) {
        List<String> nodes = rebooted.stream().map(SeenMachine::node).toList();
        String text =
                ("%s %s rebooted since the plan was made, and this run did not ask for it. What the run has stopped"
                                + " there may be running again, and the reason for the run may have passed. Check"
                                + " the cluster. Retry to continue with the approved plan, or abandon the run.")
                        .formatted(Naming.firstFew(nodes, MAX_NAMED), Naming.verb(nodes.size(), "has", "have"));
        return Failure.of(UNEXPECTED_REBOOT, STEP, text)
                .onNodes(nodes)
                .withObjects(rebooted.stream().map(RebootDetector::object).toList())
                .withSkipMeaning("Nothing can be skipped here.");
    }

    private static String object(SeenMachine seen) {
        return prefixOf(seen.node()) + seen.bootId();
    }

    private static String prefixOf(String node) {
        return OBJECT_PREFIX + node + ":";
    }
}
