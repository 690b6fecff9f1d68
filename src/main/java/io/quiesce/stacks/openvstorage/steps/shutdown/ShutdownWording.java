package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.core.facts.StepKind.change;

import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.StepKind;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.plan.NumberedRows;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlanView.Guest;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.RebootPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShownCommands;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Words the plan of a shutdown or a reboot for its approver. */
final class ShutdownWording {

    private ShutdownWording() {}

    static PlanView view(ClusterLock lock, ShutdownPreflightResult preflightResult) {
        ShutdownPlan plan = preflightResult.plan();
        String title = plan.coversOneNode()
                ? "stop %s of %s".formatted(plan.server(), plan.cluster())
                : "shut down " + plan.cluster();
        return PlanView.of(lock, title, steps(plan), preflightResult.findings())
                .withOthers(describeOtherNodes(lock, plan))
                .withGuests(plan.machines().stream().map(ShutdownWording::guest).toList());
    }

    /**
     * Builds the view of a reboot's plan. The rows have no roles and no counts of volumes, so that a series can merge
     * those of its nodes.
     */
    static PlanView rebootView(ClusterLock lock, ShutdownPreflightResult preflightResult, RebootPlan reboot) {
        ShutdownPlan plan = preflightResult.plan();
        String node = plan.server();
        NumberedRows table = new NumberedRows();
        table.nextStep("askVirtualMachinesToStop");
        List<String> guests = plan.machines().stream().map(MachineToStop::name).toList();
        addRow(table, node, "stop ", guests, ShownCommands.virsh("shutdown", guests));
        table.nextStep("beginFlush");
        addRow(
                table,
                node,
                "flush its volumes of ",
                plan.pools().stream().map(PoolToFlush::vpool).toList(),
                ShownCommands.FLUSH);
        table.nextStep("lookAtServices");
        table.add("all", null, change, RebootPlan.CHECK, ShownCommands.REPAIR);
        table.nextStep("startVirtualMachines");
        addRow(
                table,
                node,
                "start ",
                reboot.guestsToStart(plan),
                ShownCommands.virsh("start", reboot.guestsToStart(plan)));
        table.nextStep("waitUntilAsBefore");
        table.add("all", null, StepKind.wait, "wait until the transaction logs are in sync");
        return PlanView.of(
                        lock,
                        "reboot %s of %s".formatted(node, plan.cluster()),
                        table.rows(),
                        preflightResult.findings())
                .withOthers(describeOtherNodes(lock, plan))
                .withGuests(plan.machines().stream().map(ShutdownWording::guest).toList());
    }

    /** Names all objects, since the plan of a series has no table of guests. */
    private static void addRow(NumberedRows table, String node, String verb, List<String> objects, String command) {
        if (!objects.isEmpty()) {
            table.add(node, null, change, verb + Naming.all(objects), command);
            table.nextNumber();
        }
    }

    /** Says what happens to the backend nodes or, in a single-node plan, to all other nodes. */
    private static String describeOtherNodes(ClusterLock lock, ShutdownPlan plan) {
        if (plan.coversOneNode()) {
            return "All other nodes stay on";
        }
        return lock.setting("powerOffBackend").equals("true")
                ? "The backend nodes are powered off too, last"
                : "The backend nodes stay on";
    }

    private static List<PlanRow> steps(ShutdownPlan plan) {
        Map<String, String> roles = roles(plan);
        NumberedRows table = new NumberedRows();
        table.nextStep("askVirtualMachinesToStop");
        plan.machines().stream()
                .collect(Collectors.groupingBy(
                        MachineToStop::node,
                        TreeMap::new,
                        Collectors.mapping(MachineToStop::name, Collectors.toList())))
                .forEach((node, guests) -> table.add(
                        node,
                        roles.get(node),
                        change,
                        "stop " + Naming.counted(guests.size(), "virtual machine"),
                        ShownCommands.virsh("shutdown", guests)));
        table.summarize("stop " + Naming.counted(plan.machines().size(), "virtual machine"));
        table.nextStep("beginFlush");
        plan.pools().stream()
                .filter(pool -> !pool.volumes().isEmpty())
                .collect(Collectors.groupingBy(PoolToFlush::node, TreeMap::new, Collectors.toList()))
                .forEach((node, pools) ->
                        table.add(node, roles.get(node), change, flushText(pools), ShownCommands.FLUSH));
        table.summarize("flush " + Naming.counted(plan.owners().size(), "volume"));
        addPowerOff(table, powerOffStep(plan, "extras"), plan.extras(), roles);
        for (NodeToPowerOff master : plan.masters()) {
            table.nextStep(powerOffStep(plan, "masters"));
            table.add(
                    master.node(),
                    roles.get(master.node()),
                    change,
                    "power off after the nodes above are off",
                    ShownCommands.POWER_OFF);
            table.summarize("power off the masters, one at a time");
        }
        addPowerOff(table, powerOffStep(plan, "backend"), plan.backends(), roles);
        return table.rows();
    }

    private static String powerOffStep(ShutdownPlan plan, String group) {
        return "powerOffNodes:" + (plan.coversOneNode() ? "server" : group);
    }

    private static void addPowerOff(
            NumberedRows table, String step, List<NodeToPowerOff> nodes, Map<String, String> roles) {
        String what = nodes.size() == 1 ? "power off" : "power off, all at the same time";
        table.nextStep(step);
        nodes.forEach(node -> table.add(node.node(), roles.get(node.node()), change, what, ShownCommands.POWER_OFF));
    }

    private static Map<String, String> roles(ShutdownPlan plan) {
        Map<String, String> roles = new HashMap<>();
        plan.extras().forEach(node -> roles.put(node.node(), "extra"));
        plan.masters().forEach(node -> roles.put(node.node(), "master"));
        plan.backends().forEach(node -> roles.put(node.node(), "backend"));
        return roles;
    }

    private static String flushText(List<PoolToFlush> pools) {
        int all = pools.stream().mapToInt(pool -> pool.volumes().size()).sum();
        String each = pools.stream()
                .map(pool -> pool.vpool() + ": " + pool.volumes().size())
                .collect(Collectors.joining(", "));
        return "flush " + Naming.counted(all, "volume") + " (" + each + ")";
    }

    private static Guest guest(MachineToStop machine) {
        return new Guest(machine.node(), machine.name(), machine.state(), machine.autostart() ? "yes" : "no");
    }
}
