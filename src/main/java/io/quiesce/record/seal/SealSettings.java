package io.quiesce.record.seal;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the seal.
 *
 * @param folder see {@link SealFolder}
 * @param every the interval at which new entries are sealed
 * @param notifyEvery the interval at which the newest hash is sent as a notification
 */
@ConfigurationProperties("quiesce.seal")
record SealSettings(
        @DefaultValue("data/seal") String folder,
        @DefaultValue("5m") Duration every,
        @DefaultValue("1d") Duration notifyEvery) {

    SealSettings {
        if (every.toSeconds() < 1 || every.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("quiesce.seal.every is %s, expected 1s to 1d".formatted(every));
        }
        if (notifyEvery.toMinutes() < 1) {
            throw new IllegalArgumentException(
                    "quiesce.seal.notify-every is %s, expected 1m or more".formatted(notifyEvery));
        }
    }
}
