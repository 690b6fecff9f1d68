package io.quiesce.stacks.openvstorage.rabbitmq;

import java.time.Duration;
import java.util.List;

/**
 * How long to wait for a broker to come up without help.
 *
 * @param bootsWithin from the boot of a master until its broker must have been started
 * @param waitsWithin from the start of a broker until it must have found the others, or given up
 * @param settlesWithin the pause after a failed start, during which systemd retries by itself
 */
public record BrokerPatience(Duration bootsWithin, Duration waitsWithin, Duration settlesWithin) {
    public BrokerPatience {
        for (Duration duration : List.of(bootsWithin, waitsWithin, settlesWithin)) {
            if (duration.isNegative() || duration.isZero()) {
                throw new IllegalArgumentException("brokers are waited for %s, %s and %s, expected more than zero each"
                        .formatted(bootsWithin, waitsWithin, settlesWithin));
            }
        }
    }
}
