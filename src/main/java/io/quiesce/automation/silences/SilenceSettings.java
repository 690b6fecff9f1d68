package io.quiesce.automation.silences;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param url the address of Alertmanager, which may contain a login; empty if nothing is silenced
 * @param lasts how long a silence lasts unless it is renewed
 * @param afterShutdown how long the silence of a node that was shut down lasts, unless the node is started sooner
 */
@ConfigurationProperties("quiesce.silences")
record SilenceSettings(
        @DefaultValue("") String url,
        @DefaultValue("5m") Duration lasts,
        @DefaultValue("24h") Duration afterShutdown) {

    @Override
    public String toString() {
        return "url=%s, lasts=%s, afterShutdown=%s".formatted(url.isBlank() ? "none" : "****", lasts, afterShutdown);
    }
}
