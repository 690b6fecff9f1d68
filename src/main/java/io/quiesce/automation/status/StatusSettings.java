package io.quiesce.automation.status;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings for the state of clusters.
 *
 * @param afterRuns whether the state is taken after each run that held the cluster lock
 * @param atOnce how many clusters are checked at the same time; the others wait
 */
@ConfigurationProperties("quiesce.status")
record StatusSettings(
        @DefaultValue("true") boolean afterRuns,
        @DefaultValue("4") int atOnce) {

    StatusSettings {
        if (atOnce < 1) {
            throw new IllegalArgumentException("quiesce.status.at-once is %d, expected 1 or more".formatted(atOnce));
        }
    }
}
