package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides what a person should know before a restart. Pure. */
public final class RestartFindings {

    private final Cluster cluster;
    private final RestartPlan plan;
    private final List<Finding> findings = new ArrayList<>();

    private RestartFindings(Cluster cluster, RestartPlan plan) {
        this.cluster = cluster;
        this.plan = plan;
    }

    /**
     * All findings, the most severe first.
     *
     * @param before the record that the plan was made from; empty if there is none
     * @param lastRestart a description of the last restart that brought the environment back
     */
    public static List<Finding> find(
            Cluster cluster,
            RestartPlan plan,
            Optional<PastShutdown> before,
            Optional<String> lastRestart,
            Map<String, PresenceBeforeRestart> states) {
        RestartFindings rules = new RestartFindings(cluster, plan);
        if (plan.masters().isEmpty()) {
            rules.findings.add(blocks(cluster.name(), RestartCode.NO_MASTER));
        }
        before.ifPresentOrElse(
                shutdown -> rules.checkRecord(shutdown, states), () -> rules.checkWithoutRecord(lastRestart, states));
        plan.leftAlone().forEach(node -> rules.findings.add(informs(node, RestartCode.LEFT_ALONE)));
        states.forEach(rules::checkPresence);
        plan.unflushed()
                .forEach(data -> rules.findings.add(needsConsent(
                        data.node().isEmpty() ? cluster.name() : data.node(),
                        RestartCode.UNFLUSHED,
                        data.holder(),
                        data.description())));
        return rules.findings.stream().sorted().distinct().toList();
    }

    /** Warns of each node that the plan powers on, although it has been off since before the last whole shutdown. */
    public static List<Finding> findLateNodes(
            RestartPlan plan,
            PastShutdown whole,
            Optional<PastShutdown> before,
            Map<String, PresenceBeforeRestart> states) {
        List<String> stoppedLater = before.filter(stop -> stop.at().isAfter(whole.at()))
                .map(PastShutdown::stopped)
                .orElse(List.of());
        return Stream.concat(plan.masters().stream(), plan.extras().stream())
                .filter(node -> whole.lacks(node) && isDown(node, states) && !stoppedLater.contains(node))
                .map(node -> needsConsent(node, RestartCode.BROUGHT_BACK))
                .toList();
    }

    private static boolean isDown(String node, Map<String, PresenceBeforeRestart> states) {
        return states.containsKey(node) && states.get(node).presence() != NodePresence.UP;
    }

    private void checkWithoutRecord(Optional<String> lastRestart, Map<String, PresenceBeforeRestart> states) {
        if (lastRestart.isEmpty()) {
            findings.add(needsConsent(cluster.name(), RestartCode.NO_RECORD));
            return;
        }
        findings.add(informs(cluster.name(), RestartCode.RESTORED_BEFORE, lastRestart.get()));
        states.forEach(this::checkStillUp);
        noteGuestsThatStayOff(node -> isDown(node, states));
    }

    private void checkRecord(PastShutdown shutdown, Map<String, PresenceBeforeRestart> states) {
        if (shutdown.endedBeforePowerOff()) {
            findings.add(needsConsent(cluster.name(), RestartCode.BROKEN_OFF, TimeFormat.text(shutdown.at())));
            states.forEach(this::checkStillUp);
        }
        checkMastersWentOff(shutdown);
        checkNodesAreInInventory(shutdown);
        noteGuestsThatStayOff(node -> wentDownUnrecorded(node, shutdown, states));
    }

    private void noteGuestsThatStayOff(Predicate<String> isUnrecorded) {
        Stream.concat(plan.masters().stream(), plan.extras().stream())
                .filter(isUnrecorded)
                .filter(node ->
                        plan.machines().stream().noneMatch(guest -> guest.node().equals(node)))
                .forEach(node -> findings.add(informs(node, RestartCode.GUESTS_STAY_OFF)));
    }

    /** Whether the node was missing at a whole shutdown, or is down now although only other nodes were stopped. */
    private static boolean wentDownUnrecorded(
            String node, PastShutdown shutdown, Map<String, PresenceBeforeRestart> states) {
        return shutdown.lacks(node)
                || (shutdown.isPartial()
                        && isDown(node, states)
                        && !shutdown.stopped().contains(node));
    }

    /** Warns if the node is down although no run has stopped it, because a person may be working on it. */
    private void checkStillUp(String node, PresenceBeforeRestart state) {
        if (state.presence() == NodePresence.DOWN && !plan.leftAlone().contains(node)) {
            findings.add(needsConsent(node, RestartCode.DOWN_WITHOUT_A_RUN));
        }
    }

    private void checkMastersWentOff(PastShutdown shutdown) {
        List<String> stayedOn = plan.masters().stream()
                .filter(node -> !shutdown.stopped().contains(node))
                .toList();
        if (!stayedOn.isEmpty() && !shutdown.isPartial()) {
            findings.add(informs(String.join(", ", stayedOn), RestartCode.MASTERS_STAYED_ON));
        }
    }

    private void checkNodesAreInInventory(PastShutdown shutdown) {
        for (MachineToStart machine : shutdown.machines()) {
            if (cluster.node(machine.node()).isEmpty()) {
                findings.add(needsConsent(machine.node(), RestartCode.VM_LOST_ITS_NODE, machine.name()));
            }
        }
        for (String node : shutdown.roles().keySet()) {
            if (cluster.node(node).isEmpty()) {
                findings.add(needsConsent(node, RestartCode.NODE_REMOVED));
            }
        }
    }

    private void checkPresence(String node, PresenceBeforeRestart state) {
        if (plan.leftAlone().contains(node)) {
            return;
        }
        switch (state.presence()) {
            case UP -> findings.add(informs(node, RestartCode.UP_ALREADY, state.words()));
            case UNKNOWN -> findings.add(informs(node, RestartCode.PRESENCE_UNKNOWN, state.words()));
            case DOWN -> {
                if (cluster.node(node).filter(Node::canBeSwitchedOn).isEmpty()) {
                    findings.add(informs(node, RestartCode.NO_BMC));
                }
            }
        }
    }
}
