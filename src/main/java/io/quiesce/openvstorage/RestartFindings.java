package io.quiesce.openvstorage;

import static io.quiesce.plan.Finding.blocks;
import static io.quiesce.plan.Finding.informs;
import static io.quiesce.plan.Finding.needsConsent;

import io.quiesce.command.NodePresence;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Moments;
import io.quiesce.plan.Naming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides what a person should know before a restart. Pure. */
public final class RestartFindings {

    /**
     * The state of a node before the restart begins.
     *
     * @param words the state as the end of a sentence: "ovs-m1 is …"
     */
    public record State(NodePresence presence, String words) {}

    private final Cluster cluster;
    private final RestartPlan plan;
    private final List<Finding> findings = new ArrayList<>();

    private RestartFindings(Cluster cluster, RestartPlan plan) {
        this.cluster = cluster;
        this.plan = plan;
    }

    /**
     * All findings, the gravest first.
     *
     * @param before the record that the plan was made from; empty if there is none
     * @param usedBy a description of the run that already restored that record; empty if none did
     * @param states the observed state of each node
     */
    public static List<Finding> of(
            Cluster cluster,
            RestartPlan plan,
            Optional<PastShutdown> before,
            Optional<String> usedBy,
            Map<String, State> states) {
        RestartFindings all = new RestartFindings(cluster, plan);
        all.masters();
        before.ifPresentOrElse(record -> all.record(record, usedBy), all::noRecord);
        before.filter(PastShutdown::isBrokenOffEarly).ifPresent(record -> all.offSince(states));
        new TreeMap<>(states).forEach(all::state);
        return all.findings.stream().sorted().distinct().toList();
    }

    private void masters() {
        if (plan.masters().isEmpty()) {
            findings.add(blocks(
                    cluster.name(),
                    "The plan has no master: neither the record nor the inventory names one that was up."));
        }
    }

    private void noRecord() {
        findings.add(needsConsent(
                cluster.name(),
                "There is no record of a shutdown. Roles and order are taken from the inventory, no virtual machine is started,"
                        + " and there is nothing to compare with. If the masters went down in another order, RabbitMQ may need"
                        + " help."));
    }

    private void record(PastShutdown before, Optional<String> usedBy) {
        if (before.isBrokenOffEarly()) {
            findings.add(needsConsent(
                    cluster.name(),
                    "The shutdown of %s was broken off. The virtual machines that ran then are started, also those that people have stopped since."
                            .formatted(Moments.text(before.at()))));
        }
        usedBy.ifPresent(run -> findings.add(needsConsent(
                cluster.name(),
                "The state that this plan uses was restored before, by %s. Virtual machines that were stopped on purpose since then are started again."
                        .formatted(run))));
        if (!before.unflushed().isEmpty() && usedBy.isEmpty()) {
            findings.add(informs(
                    Naming.some(before.unflushed(), 5),
                    "The shutdown did not flush what was written here last. It is only on the server that ran the disk."
                            + " Until that server is back, start the virtual machine nowhere else."));
        }
        List<String> on = plan.masters().stream()
                .filter(node -> !before.stopped().contains(node))
                .toList();
        if (!on.isEmpty() && !before.isOfServers()) {
            findings.add(informs(
                    String.join(", ", on), "The last shutdown did not see these masters go off, so they start first."));
        }
        plan.leftAlone()
                .forEach(node ->
                        findings.add(informs(node, "The node was not up before the shutdown: it is left as it is.")));
        before.machines().stream()
                .filter(machine -> cluster.node(machine.node()).isEmpty())
                .forEach(machine -> findings.add(needsConsent(
                        machine.node(),
                        "The virtual machine %s ran on this node, which the inventory does not have any more: it is not started."
                                .formatted(machine.name()))));
        before.roles().keySet().stream()
                .filter(node -> cluster.node(node).isEmpty())
                .forEach(node -> findings.add(needsConsent(
                        node, "The node was up before the shutdown, and the inventory does not have it any more.")));
    }

    /** Asks for consent for each node that is down. No run stopped it, so a person may be working on it. */
    private void offSince(Map<String, State> states) {
        new TreeMap<>(states).forEach((node, state) -> {
            if (state.presence() == NodePresence.DOWN) {
                findings.add(needsConsent(
                        node,
                        "No run has taken this node down, and it is switched on. Make sure that nobody works on it."));
            }
        });
    }

    private void state(String node, State state) {
        if (plan.leftAlone().contains(node)) {
            return;
        }
        switch (state.presence()) {
            case UP -> findings.add(informs(node, "The node is " + state.words() + " already. It is left alone."));
            case UNKNOWN ->
                findings.add(informs(
                        node,
                        "The node is " + state.words()
                                + ". It is switched on if that can be done, and waited for; then you are" + " asked."));
            case DOWN -> {
                if (cluster.node(node).filter(Node::canBeSwitchedOn).isEmpty()) {
                    findings.add(informs(
                            node,
                            "The node has no power control that switches it on: you are asked to press its button."));
                }
            }
        }
    }
}
