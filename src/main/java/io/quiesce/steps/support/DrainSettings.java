package io.quiesce.steps.support;

import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The timeouts and the polling interval of waiting runs.
 *
 * @param stuckAfter how long a drain may make no progress before it counts as stuck
 * @param downWithin how long a node may take to go down after it was asked; a slow volumedriver alone may need minutes
 * @param lookEvery how often Quiesce checks whether the cause of an unanswered failure is gone
 * @param healthDelay how long the health checks of other hosts may take to notice a drain
 */
@ConfigurationProperties("quiesce.drain")
public record DrainSettings(
        @DefaultValue("10m") Duration stuckAfter,
        @DefaultValue("5m") Duration downWithin,
        @DefaultValue("1m") Duration lookEvery,
        @DefaultValue("30s") Duration healthDelay) {

    public DrainSettings {
        if (Stream.of(stuckAfter, downWithin, lookEvery).anyMatch(time -> time.isNegative() || time.isZero())) {
            throw new IllegalArgumentException(
                    "quiesce.drain.stuck-after is %s, quiesce.drain.down-within is %s and quiesce.drain.look-every is %s, expected more than zero"
                            .formatted(stuckAfter, downWithin, lookEvery));
        }
        if (healthDelay.isNegative()) {
            throw new IllegalArgumentException(
                    "quiesce.drain.health-delay is %s, expected zero or more".formatted(healthDelay));
        }
    }
}
