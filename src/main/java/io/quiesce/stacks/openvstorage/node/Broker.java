package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import io.quiesce.stacks.openvstorage.node.RabbitState.Down;
import io.quiesce.stacks.openvstorage.node.RabbitState.NotAllowed;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of one probe of RabbitMQ on one master.
 *
 * @param state the state of RabbitMQ, or why it is not known
 * @param up how long ago the master booted; empty if the uptime could not be read
 */
public record Broker(Target node, Reading<RabbitState> state, Optional<Duration> up) {

    public boolean runs() {
        return is(Answering.class);
    }

    /** There is no RabbitMQ process to talk to: it was not started yet, or it gave up. */
    boolean isDown() {
        return is(Down.class);
    }

    /** The process is up but its broker is not. The broker is booting, waits for others, or was stopped by hand. */
    boolean isWithoutBroker() {
        return is(BrokerStopped.class);
    }

    boolean isUnread() {
        return state instanceof NotRead;
    }

    /** Whether the master's uptime is below {@code age}; false if the uptime is not known. */
    boolean hasUptimeBelow(Duration age) {
        return up.filter(ago -> ago.compareTo(age) < 0).isPresent();
    }

    private boolean is(Class<? extends RabbitState> kind) {
        return state.asOptional().filter(kind::isInstance).isPresent();
    }

    /** Describes the broker's state for the operator. */
    public String description() {
        if (state instanceof NotRead<RabbitState> failed) {
            return "not known: " + failed.why();
        }
        RabbitState answer = state.orElseThrow();
        if (answer instanceof Down down) {
            return "down: " + down.why();
        }
        if (answer instanceof BrokerStopped stopped) {
            return "up without its broker: " + stopped.why();
        }
        if (answer instanceof NotAllowed notAllowed) {
            return "not known: " + notAllowed.why();
        }
        Answering answering = (Answering) answer;
        int members = answering.nodes().size();
        int running = members - answering.down().size();
        return "runs, and sees %d of %d members running".formatted(running, members);
    }

    /** Tells the operator why a person must decide about this broker, which is not known to run. */
    String obstacle(long starts) {
        if (isUnread()) {
            return node.node() + " does not report whether its broker is running.";
        }
        return is(NotAllowed.class)
                ? node.node() + " does not permit this login to query its broker."
                : "The broker of %s was started %d times and is still not running.".formatted(node.node(), starts);
    }
}
