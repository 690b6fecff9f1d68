package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.stacks.openvstorage.node.BrokerTimeouts;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How long a run waits for RabbitMQ. No command reports how long a broker has waited, so the run keeps time itself.
 *
 * @param bootsWithin how long the init system may take to start the broker after a master boots
 * @param waitsWithin how long a started broker may wait for the others: 3.6.7 and later wait five minutes, earlier
 *     versions 30 s
 * @param settlesWithin the pause between a start that did not help and the next start
 */
@ConfigurationProperties("quiesce.rabbit")
record RabbitSettings(
        @DefaultValue("1m") Duration bootsWithin,
        @DefaultValue("6m") Duration waitsWithin,
        @DefaultValue("15s") Duration settlesWithin) {

    RabbitSettings {
        if (isNotPositive(bootsWithin) || isNotPositive(waitsWithin) || isNotPositive(settlesWithin)) {
            throw new IllegalArgumentException(
                    "quiesce.rabbit.boots-within is %s, quiesce.rabbit.waits-within is %s and quiesce.rabbit.settles-within is %s, expected more than zero"
                            .formatted(bootsWithin, waitsWithin, settlesWithin));
        }
    }

    private static boolean isNotPositive(Duration duration) {
        return duration.isNegative() || duration.isZero();
    }

    BrokerTimeouts timeouts() {
        return new BrokerTimeouts(bootsWithin, waitsWithin, settlesWithin);
    }
}
