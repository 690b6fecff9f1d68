package io.quiesce.stacks.openvstorage.node;

import java.time.Duration;
import java.util.List;

/**
 * How long to wait for a broker to come up without help.
 *
 * @param bootTimeout from the boot of a master until its broker must have been started
 * @param peerTimeout from the start of a broker until it must have found the others, or given up
 * @param retryDelay the pause after a failed start, during which systemd retries by itself
 */
public record BrokerTimeouts(Duration bootTimeout, Duration peerTimeout, Duration retryDelay) {
    public BrokerTimeouts {
        for (Duration duration : List.of(bootTimeout, peerTimeout, retryDelay)) {
            if (duration.isNegative() || duration.isZero()) {
                throw new IllegalArgumentException("brokers are waited for %s, %s and %s, expected more than zero each"
                        .formatted(bootTimeout, peerTimeout, retryDelay));
            }
        }
    }
}
