package io.quiesce.runbooks;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** How long a plan-only run and a status run may take before they are ended. */
@ConfigurationProperties("quiesce.read-only")
record ReadOnlySettings(
        @DefaultValue("30m") Duration planTimeout,
        @DefaultValue("5m") Duration statusTimeout) {

    ReadOnlySettings {
        require("plan-timeout", planTimeout);
        require("status-timeout", statusTimeout);
    }

    private static void require(String name, Duration timeout) {
        if (timeout.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException(
                    "quiesce.read-only.%s is %s, expected 1 second or more".formatted(name, timeout));
        }
    }
}
