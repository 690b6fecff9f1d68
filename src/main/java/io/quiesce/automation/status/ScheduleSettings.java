package io.quiesce.automation.status;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param enabled whether this engine follows the inventory's schedules
 * @param atOnce how many scheduled plan-only runs may be active; further ones wait for their turn
 */
@ConfigurationProperties("quiesce.schedule")
record ScheduleSettings(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("4") int atOnce) {

    ScheduleSettings {
        if (atOnce < 1) {
            throw new IllegalArgumentException("quiesce.schedule.at-once is %d, expected 1 or more".formatted(atOnce));
        }
    }
}
