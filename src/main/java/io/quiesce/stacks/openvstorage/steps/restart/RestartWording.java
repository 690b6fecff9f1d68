package io.quiesce.stacks.openvstorage.steps.restart;

import static io.quiesce.core.facts.StepKind.change;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.StepKind;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.NumberedRows;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.Guest;
import io.quiesce.stacks.openvstorage.plan.PastShutdown;
import io.quiesce.stacks.openvstorage.plan.PresenceBeforeRestart;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShownCommands;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Words the plan of a restart for its approver. */
final class RestartWording {

    private RestartWording() {}

    static PlanView view(
            ClusterLock lock,
            Cluster cluster,
            RestartPreflightResult preflightResult,
            Optional<PastShutdown> before,
            Map<String, PresenceBeforeRestart> states) {
        RestartPlan plan = preflightResult.plan();
        Optional<PastShutdown> partial = before.filter(PastShutdown::isPartial);
        String title = partial.map(RestartWording::titleAfter).orElse("restart " + plan.cluster());
        return PlanView.of(lock, title, steps(cluster, plan, states, partial.isPresent()), preflightResult.findings())
                .withFrom(before.map(record -> "Restores the state before " + description(record))
                        .orElse("No shutdown to undo: planned from the inventory"))
                .withGuests(plan.machines().stream()
                        .map(machine -> new Guest(machine.node(), machine.name(), null, null))
                        .toList());
    }

    private static String titleAfter(PastShutdown stop) {
        return "start %s again"
                .formatted(stop.endedBeforePowerOff() ? "the virtual machines" : String.join(", ", stop.stopped()));
    }

    private static String description(PastShutdown before) {
        String what = before.isPartial() && !before.endedBeforePowerOff()
                ? "the stop of %s, ".formatted(String.join(", ", before.stopped()))
                : "the shutdown of ";
        return what
                + TimeFormat.text(before.at())
                + before.person().map(person -> " by " + person).orElse("")
                + (before.endedBeforePowerOff() ? ", which was interrupted" : "");
    }

    /** @param isShort whether to omit the nodes that are already on, as most are after a single-node stop */
    private static List<PlanRow> steps(
            Cluster cluster, RestartPlan plan, Map<String, PresenceBeforeRestart> states, boolean isShort) {
        NumberedRows table = new NumberedRows();
        SwitchOnRows switchOn = new SwitchOnRows(table, cluster, states, isShort);
        switchOn.add(plan.backends(), "backend", "its disks are mounted");
        plan.masters().forEach(node -> switchOn.add(List.of(node), "master", "an Arakoon process runs"));
        table.nextStep("startRabbitMq");
        plan.masters()
                .forEach(node -> table.add(
                        node, "master", change, "start RabbitMQ if it does not run", ShownCommands.START_RABBITMQ));
        switchOn.add(plan.extras(), "extra", "it answers");
        table.nextStep("waitForBackend");
        table.add("all", null, StepKind.wait, "wait for the backend");
        table.nextStep("lookAtServices");
        table.add("all", null, change, "check services and vPools, start what is down", ShownCommands.REPAIR);
        table.nextStep("startVirtualMachines");
        plan.machines().stream()
                .collect(Collectors.groupingBy(
                        MachineToStart::node,
                        TreeMap::new,
                        Collectors.mapping(MachineToStart::name, Collectors.toList())))
                .forEach((node, guests) -> table.add(
                        node,
                        null,
                        change,
                        "start " + Naming.counted(guests.size(), "virtual machine"),
                        ShownCommands.virsh("start", guests)));
        table.summarize("start " + Naming.counted(plan.machines().size(), "virtual machine"));
        table.nextStep("compareWithBefore");
        plan.toVerify()
                .forEach(data -> table.add(
                        data.node().isEmpty() ? "all" : data.node(),
                        null,
                        change,
                        RestartPlan.VERIFY_FLUSH,
                        ShownCommands.FLUSH));
        return table.rows();
    }

    /** Adds the rows of nodes that are switched on together, under one number. */
    private record SwitchOnRows(
            NumberedRows table, Cluster cluster, Map<String, PresenceBeforeRestart> states, boolean isShort) {

        void add(List<String> nodes, String role, String goal) {
            table.nextStep("switchOnNodes:" + role + "s");
            for (String node : nodes) {
                PresenceBeforeRestart state = states.get(node);
                if (state == null || state.presence() != NodePresence.UP) {
                    boolean hasBmc =
                            cluster.node(node).filter(Node::canBeSwitchedOn).isPresent();
                    String action = hasBmc ? "power on" : "ask an operator to power it on";
                    table.add(
                            node,
                            role,
                            change,
                            action + " and wait until " + goal,
                            hasBmc ? ShownCommands.POWER_ON : null);
                    if (hasBmc && role.equals("master")) {
                        table.summarize("power on the masters, one at a time");
                    }
                } else if (!isShort) {
                    table.add(node, role, StepKind.wait, "is on already; wait until " + goal);
                }
            }
        }
    }
}
