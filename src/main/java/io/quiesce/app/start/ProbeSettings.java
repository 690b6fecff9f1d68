package io.quiesce.app.start;

import io.quiesce.core.command.ProbeTimeouts;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** Binds the settings of {@link ProbeTimeouts}, whose package does not use Spring. */
@ConfigurationProperties("quiesce.probe")
record ProbeSettings(
        @DefaultValue("30s") Duration timeout,
        @DefaultValue("5m") Duration lsofTimeout) {

    ProbeSettings {
        ProbeTimeouts.requireValid(timeout, lsofTimeout);
    }

    ProbeTimeouts timeouts() {
        return new ProbeTimeouts(timeout, lsofTimeout);
    }
}
