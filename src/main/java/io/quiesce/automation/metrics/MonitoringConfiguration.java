package io.quiesce.automation.metrics;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.automation.status.Readinesses;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.execution.Presence;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.runbooks.deploy.FolderRefusals;
import java.time.Clock;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registers the metrics and the health indicator of Quiesce with Spring Boot's actuator. */
@Configuration(proxyBeanMethods = false)
class MonitoringConfiguration {

    /** Spring Boot adds the JVM's metrics to this registry and serves it at {@code /actuator/prometheus}. */
    @Bean
    PrometheusRegistry prometheusRegistry() {
        return new PrometheusRegistry();
    }

    @Bean
    Gauges figures(
            PrometheusRegistry registry,
            CountQueries counting,
            Inventory inventory,
            FolderRefusals folderRefusals,
            Presence presence,
            Clock clock) {
        Gauges gauges = new Gauges(
                counting::countNow, inventory, () -> folderRefusals.current().size(), presence::maySendChanges, clock);
        registry.register(gauges);
        return gauges;
    }

    @Bean
    StateGauges stateGauges(PrometheusRegistry registry, ClusterStatus status, Inventory inventory) {
        StateGauges gauges = new StateGauges(status::findAll, inventory);
        registry.register(gauges);
        return gauges;
    }

    @Bean
    ReadinessGauges readinessGauges(
            PrometheusRegistry registry, Readinesses readinesses, ReadOnlyRuns runs, Clock clock) {
        ReadinessGauges gauges = new ReadinessGauges(readinesses, runs, clock);
        registry.register(gauges);
        return gauges;
    }

    /**
     * Reports whether this engine may change hosts, as part of readiness. This also reveals an unreachable or full
     * database, because each heartbeat writes to it. The check itself is cheap and never waits for a connection.
     */
    @Bean
    HealthIndicator engineHealthIndicator(Presence presence) {
        return () -> (presence.maySendChanges() ? Health.up() : Health.outOfService()).build();
    }
}
