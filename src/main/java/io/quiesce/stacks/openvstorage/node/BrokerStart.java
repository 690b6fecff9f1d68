package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides how to get RabbitMQ running on all masters once they are up. Pure.
 *
 * <p>A broker that stopped while others ran waits for one of them at boot, until a timeout. If one broker runs, the
 * others are started to join it. If none runs, all are started together, as shutdownrestart.md of
 * openvstorage/ovs-documentation says. That works no matter which broker stopped last. A waiting broker is left alone
 * until its timeout. It gets less time if another broker runs, because it finds that broker at once or never.
 *
 * <p>This class ignores partitions. They become visible once all brokers run.
 */
public final class BrokerStart {

    /** For this long after a boot, a broker may still be waiting for the broker that stopped last. */
    public static final Duration BROKER_BOOT = Duration.ofMinutes(2);

    /** How often one broker is started or restarted before a person is asked. */
    public static final int TRIES = 2;

    private final List<Broker> brokers;
    private final List<Repair> tried;
    private final Duration sinceLastRepair;
    private final BrokerTimeouts timeouts;

    private BrokerStart(List<Broker> brokers, List<Repair> tried, Duration sinceLastRepair, BrokerTimeouts timeouts) {
        this.brokers = brokers;
        this.tried = tried;
        this.sinceLastRepair = sinceLastRepair;
        this.timeouts = timeouts;
    }

    /** The caller's next action. */
    public sealed interface BrokerAction {
        record AllRun() implements BrokerAction {}

        /** Run these repairs, all at the same time. The list is never empty. */
        record Begin(List<Repair> repairs) implements BrokerAction {
            public Begin {
                repairs = List.copyOf(repairs);
            }
        }

        /** Probe again later: the brokers on these masters may come up without help. The list is never empty. */
        record AwaitBrokers(List<Target> on) implements BrokerAction {
            public AwaitBrokers {
                on = List.copyOf(on);
            }
        }

        /** No repair can help. {@code why} has one sentence for each master whose broker is not known to run. */
        record AskAboutBrokers(String why) implements BrokerAction {}
    }

    /**
     * Decides the next action.
     *
     * @param brokers one probe of each master, in the planned start order
     * @param tried the repairs since a person last decided, with one entry for each attempt
     * @param sinceLastRepair the time since the last repair, or since the phase began
     * @throws IllegalArgumentException if {@code brokers} is empty, which must not count as "all brokers run"
     */
    public static BrokerAction next(
            List<Broker> brokers, List<Repair> tried, Duration sinceLastRepair, BrokerTimeouts timeouts) {
        if (brokers.isEmpty()) {
            throw new IllegalArgumentException("RabbitMQ is to run on no master at all, expected at least one");
        }
        return new BrokerStart(brokers, tried, sinceLastRepair, timeouts).next();
    }

    /**
     * Returns the candidate for a forced boot: the first master whose broker is known not to run, if there is one.
     * Returns empty while any broker runs, because the others can get their data from that broker.
     */
    public static Optional<Target> forcedBootCandidate(List<Broker> brokers) {
        if (brokers.stream().anyMatch(Broker::runs)) {
            return Optional.empty();
        }
        return brokers.stream()
                .filter(broker -> broker.isDown() || broker.isWithoutBroker())
                .map(Broker::node)
                .findFirst();
    }

    private BrokerAction next() {
        if (brokers.stream().allMatch(Broker::runs)) {
            return new BrokerAction.AllRun();
        }
        List<Repair> due = mustWaitForAll()
                ? List.of()
                : brokers.stream().flatMap(broker -> dueRepair(broker).stream()).toList();
        if (!due.isEmpty()) {
            return new BrokerAction.Begin(due);
        }
        List<Target> coming =
                brokers.stream().filter(this::mayComeUp).map(Broker::node).toList();
        return coming.isEmpty() ? new BrokerAction.AskAboutBrokers(obstacles()) : new BrokerAction.AwaitBrokers(coming);
    }

    /** Whether the start must wait: no broker runs, so all must start together, and one is not ready yet. */
    private boolean mustWaitForAll() {
        return brokers.stream().noneMatch(Broker::runs)
                && brokers.stream().filter(broker -> !broker.isWithoutBroker()).anyMatch(this::mayComeUp);
    }

    private Optional<Repair> dueRepair(Broker broker) {
        if (tries(broker) >= TRIES || mayComeUp(broker)) {
            return Optional.empty();
        }
        if (broker.isDown()) {
            return Optional.of(Repair.start(broker.node(), NodeFacts.RABBITMQ_SERVICE));
        }
        return broker.isWithoutBroker()
                ? Optional.of(Repair.restart(broker.node(), NodeFacts.RABBITMQ_SERVICE))
                : Optional.empty();
    }

    private boolean mayComeUp(Broker broker) {
        if (broker.isDown()) {
            return broker.hasUptimeBelow(timeouts.bootTimeout())
                    || (tries(broker) > 0 && hasWaitedLessThan(timeouts.retryDelay()));
        }
        if (broker.isWithoutBroker()) {
            return broker.hasUptimeBelow(peerTimeout()) || hasWaitedLessThan(peerTimeout());
        }
        return broker.isUnread() && hasWaitedLessThan(timeouts.bootTimeout());
    }

    private Duration peerTimeout() {
        boolean anotherRuns = brokers.stream().anyMatch(Broker::runs);
        return anotherRuns && timeouts.peerTimeout().compareTo(BROKER_BOOT) > 0 ? BROKER_BOOT : timeouts.peerTimeout();
    }

    private boolean hasWaitedLessThan(Duration time) {
        return sinceLastRepair.compareTo(time) < 0;
    }

    private long tries(Broker broker) {
        return tried.stream()
                .filter(repair -> repair.target().equals(broker.node()))
                .count();
    }

    private String obstacles() {
        return brokers.stream()
                .filter(broker -> !broker.runs())
                .map(broker -> broker.obstacle(tries(broker)))
                .collect(Collectors.joining(" "));
    }
}
