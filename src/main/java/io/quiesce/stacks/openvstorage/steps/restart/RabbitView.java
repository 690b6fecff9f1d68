package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.stacks.openvstorage.node.Broker;
import io.quiesce.stacks.openvstorage.node.BrokerStart;
import io.quiesce.stacks.openvstorage.node.BrokerStart.BrokerAction;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The state of RabbitMQ on all masters, worded and shortened for the form.
 *
 * @param headline how many brokers run
 * @param at when the brokers were probed
 * @param order which master went down last, and how that is known
 * @param why the obstacle that needs a decision; empty while the run can go on by itself
 * @param force which master a forced boot would affect, or why no boot can be forced
 * @param what the forced boot as shown to the person who confirms it; empty if no boot can be forced
 * @param rows the masters in start order
 */
record RabbitView(
        String headline,
        String at,
        String order,
        String why,
        String force,
        List<ForcedBootRow> what,
        List<BrokerRow> rows) {

    private static final int MAX_STATE = 400;
    private static final String FORCED_BOOT = "RabbitMQ boots without waiting for the others";

    record BrokerRow(String order, String node, String state, String tried) {}

    record ForcedBootRow(String what, String node) {}

    static RabbitView of(RestartPlan plan, List<Broker> brokers, List<Repair> tried, BrokerAction next, Instant at) {
        long running = brokers.stream().filter(Broker::runs).count();
        Optional<Target> forced = BrokerStart.forcedBootCandidate(brokers);
        return new RabbitView(
                "RabbitMQ runs on %d of %d masters".formatted(running, brokers.size()),
                TimeFormat.text(at),
                orderSentence(plan),
                next instanceof BrokerAction.AskAboutBrokers ask ? ask.why() : "",
                forceSentence(forced, running),
                forced.map(node -> List.of(new ForcedBootRow(FORCED_BOOT, node.node())))
                        .orElse(List.of()),
                rows(brokers, tried));
    }

    private static String forceSentence(Optional<Target> forced, long running) {
        if (forced.isPresent()) {
            return "This would force %s, the first master in start order whose broker is down."
                    .formatted(forced.get().node());
        }
        return running > 0
                ? "Not possible while a broker is running: the others must join it."
                : "Not possible: no broker is confirmed to be down.";
    }

    private static String orderSentence(RestartPlan plan) {
        return plan.shutdown().isEmpty()
                ? "There is no record of which master went down last, so the inventory order is used."
                : "According to the shutdown record, %s went down last, so its broker can boot alone."
                        .formatted(plan.masters().get(0));
    }

    private static List<BrokerRow> rows(List<Broker> brokers, List<Repair> tried) {
        List<Target> triedNodes = tried.stream().map(Repair::target).toList();
        List<BrokerRow> rows = new ArrayList<>();
        for (Broker broker : brokers) {
            rows.add(new BrokerRow(
                    String.valueOf(rows.size() + 1),
                    broker.node().node(),
                    Excerpt.truncate(broker.description(), MAX_STATE),
                    timesText(Collections.frequency(triedNodes, broker.node()))));
        }
        return rows;
    }

    private static String timesText(int times) {
        return switch (times) {
            case 0 -> "no";
            case 1 -> "once";
            case 2 -> "twice";
            default -> times + " times";
        };
    }
}
