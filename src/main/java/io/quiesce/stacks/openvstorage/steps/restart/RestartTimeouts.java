package io.quiesce.stacks.openvstorage.steps.restart;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The timeouts of a restart.
 *
 * @param answerWithin how long a node may take from power-on until it is ready for the next node to follow; the
 *     self-test of a big server alone takes minutes
 * @param offWithin how long a node may take to lose its power after it was cut off
 */
@ConfigurationProperties("quiesce.start")
record RestartTimeouts(
        @DefaultValue("15m") Duration answerWithin,
        @DefaultValue("1m") Duration offWithin) {

    RestartTimeouts {
        if (answerWithin.isNegative() || answerWithin.isZero() || offWithin.isNegative() || offWithin.isZero()) {
            throw new IllegalArgumentException(
                    "quiesce.start.answer-within is %s and quiesce.start.off-within is %s, expected more than zero"
                            .formatted(answerWithin, offWithin));
        }
    }
}
