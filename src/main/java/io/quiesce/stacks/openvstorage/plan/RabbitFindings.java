package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.informs;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import io.quiesce.stacks.openvstorage.node.RabbitState.Down;
import io.quiesce.stacks.openvstorage.node.RabbitState.NotAllowed;
import java.util.ArrayList;
import java.util.List;

/** Makes the notes about RabbitMQ on one node. Pure. */
final class RabbitFindings {

    private RabbitFindings() {}

    static List<Finding> find(String node, Reading<RabbitState> reading) {
        if (reading instanceof NotRead<RabbitState> failed) {
            return List.of(informs(node, ShutdownCode.RABBITMQ_UNREAD, failed.why()));
        }
        RabbitState state = reading.orElseThrow();
        if (state instanceof BrokerStopped stopped) {
            return List.of(informs(node, ShutdownCode.RABBITMQ_STOPPED, stopped.why()));
        }
        if (state instanceof Down down) {
            return List.of(informs(node, ShutdownCode.RABBITMQ_DOWN, down.why()));
        }
        if (state instanceof NotAllowed notAllowed) {
            return List.of(informs(node, ShutdownCode.RABBITMQ_NOT_ALLOWED, notAllowed.why()));
        }
        return seenBy(node, (Answering) state);
    }

    private static List<Finding> seenBy(String node, Answering broker) {
        List<Finding> findings = new ArrayList<>();
        if (broker.partitioned()) {
            findings.add(informs(
                    node, ShutdownCode.RABBITMQ_PARTITIONED, broker.partitions().toString()));
        }
        if (!broker.down().isEmpty()) {
            findings.add(informs(node, ShutdownCode.RABBITMQ_MISSES_NODES, broker.down()));
        }
        if (!broker.alarms().isEmpty()) {
            findings.add(informs(node, ShutdownCode.RABBITMQ_ALARM, broker.alarms()));
        }
        return findings;
    }
}
