package io.quiesce.openvstorage.steps;

import io.quiesce.basics.Durations;
import io.quiesce.command.NodePresence;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.lease.Lease;
import io.quiesce.openvstorage.PastShutdown;
import io.quiesce.openvstorage.RestartFindings.State;
import io.quiesce.openvstorage.RestartPlan;
import io.quiesce.openvstorage.RestartPlan.Machine;
import io.quiesce.openvstorage.steps.PlanView.PlannedStep;
import io.quiesce.plan.Naming;
import io.quiesce.steps.ShownFinding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The restart plan, worded and shortened for the form. */
record RestartView(
        String title,
        String reason,
        String startedBy,
        String drainLimit,
        String from,
        List<PlannedStep> steps,
        List<ShownFinding> findings,
        List<Machine> vms) {

    private static final int MOST_ROWS = 200;

    static RestartView of(
            Lease lease,
            Cluster cluster,
            SurveyedRestart surveyed,
            Optional<PastShutdown> before,
            Map<String, State> states) {
        RestartPlan plan = surveyed.plan();
        return new RestartView(
                before.filter(PastShutdown::isOfServers)
                        .map(record -> "start %s again"
                                .formatted(
                                        record.isBrokenOffEarly()
                                                ? "the virtual machines"
                                                : String.join(", ", record.stopped())))
                        .orElse("restart " + plan.cluster()),
                lease.reason(),
                lease.person(),
                Durations.text(Duration.parse(lease.setting("drainLimit"))),
                before.map(record -> "Back to what it was before " + LastShutdown.words(record))
                        .orElse("No record of a shutdown: from the inventory alone"),
                steps(
                        cluster,
                        plan,
                        states,
                        before.filter(PastShutdown::isOfServers).isPresent()),
                surveyed.findings().stream()
                        .limit(MOST_ROWS)
                        .map(ShownFinding::of)
                        .toList(),
                plan.machines().stream().limit(MOST_ROWS).toList());
    }

    /** @param isShort whether to omit the nodes that are already on, as most are after a single-server stop */
    private static List<PlannedStep> steps(
            Cluster cluster, RestartPlan plan, Map<String, State> states, boolean isShort) {
        Predicate<String> isLeftOut = node -> isShort
                && Optional.ofNullable(states.get(node))
                        .filter(state -> state.presence() == NodePresence.UP)
                        .isPresent();
        List<PlannedStep> steps = new ArrayList<>();
        int order = 1;
        for (String node : without(plan.backends(), isLeftOut)) {
            steps.add(new PlannedStep(order, node, "backend", on(cluster, node, states) + "its disks are mounted"));
        }
        for (String node : without(plan.masters(), isLeftOut)) {
            order++;
            steps.add(new PlannedStep(order, node, "master", on(cluster, node, states) + "an Arakoon process runs"));
        }
        order++;
        for (String node : plan.masters()) {
            steps.add(new PlannedStep(order, node, "master", "start RabbitMQ if it does not run"));
        }
        order++;
        for (String node : without(plan.extras(), isLeftOut)) {
            steps.add(new PlannedStep(order, node, "extra", on(cluster, node, states) + "it answers"));
        }
        order++;
        steps.add(new PlannedStep(
                order, "all", "", "wait for the backend, check services and vPools, start what is down"));
        order++;
        Map<String, Integer> machines = new TreeMap<>();
        plan.machines().forEach(machine -> machines.merge(machine.node(), 1, Integer::sum));
        for (Map.Entry<String, Integer> entry : machines.entrySet()) {
            steps.add(new PlannedStep(
                    order, entry.getKey(), "", "start " + Naming.counted(entry.getValue(), "virtual machine")));
        }
        List<Integer> orders = steps.stream().map(PlannedStep::order).distinct().toList();
        return steps.stream()
                .limit(MOST_ROWS)
                .map(step -> new PlannedStep(orders.indexOf(step.order()) + 1, step.node(), step.role(), step.what()))
                .toList();
    }

    private static List<String> without(List<String> nodes, Predicate<String> leftOut) {
        return nodes.stream().filter(leftOut.negate()).toList();
    }

    private static String on(Cluster cluster, String node, Map<String, State> states) {
        State state = states.get(node);
        if (state != null && state.presence() == NodePresence.UP) {
            return "is on already; wait until ";
        }
        return cluster.node(node).filter(Node::canBeSwitchedOn).isPresent()
                ? "switch on and wait until "
                : "ask a person to switch it on and wait until ";
    }
}
