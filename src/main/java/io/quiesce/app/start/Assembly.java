package io.quiesce.app.start;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.database.H2File;
import io.quiesce.core.database.LabDatabase;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.yaml.WatchedInventory;
import io.quiesce.lab.Lab;
import io.quiesce.remote.power.PowerDrivers;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretProblem;
import io.quiesce.remote.ssh.KeyWatch;
import io.quiesce.remote.ssh.SshCommandRunner;
import io.quiesce.run.execution.EngineTime;
import io.quiesce.run.execution.Presence;
import io.quiesce.run.execution.WorkSettings;
import io.quiesce.run.lock.RunInventories;
import io.quiesce.run.reload.InventoryInForce;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.RunEndListener;
import io.quiesce.steps.support.JavaStack;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Creates and wires the beans whose classes know neither each other nor Spring. */
@Configuration(proxyBeanMethods = false)
@ConfigurationPropertiesScan("io.quiesce")
@EnableScheduling
class Assembly {

    /** The parallelism of {@link #everywhere}: more nodes than can be unresponsive at the same time. */
    private static final int EVERYWHERE = 256;

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }

    /** The time zone in which times are shown. Defaults to the system's. */
    @Bean
    ZoneId zone(@Value("${quiesce.zone:}") String name) {
        ZoneId zone;
        try {
            zone = name.isBlank() ? ZoneId.systemDefault() : ZoneId.of(name.strip());
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "quiesce.zone is '%s', expected a time zone such as Europe/Brussels or UTC".formatted(name), e);
        }
        TimeFormat.showIn(zone);
        EngineTime.keepInUtc(zone);
        return zone;
    }

    /** The first use of the database: creates or migrates the tables, then registers this engine. */
    @Bean
    FlywayMigrationStrategy entrance(
            Presence presence,
            JdbcConnectionDetails address,
            LabDatabase database,
            ObjectProvider<Lab> labWithoutInventory,
            LabSettings settings,
            ZoneId zone) {
        Consumer<DataSource> check = unmigrated -> {
            if (labWithoutInventory.getIfAvailable() != null && !settings.labDatabase()) {
                new LabDatabase(unmigrated).require();
            }
        };
        Runnable recordOwner = () -> database.recordOwner(settings.lab());
        return flyway -> presence.register(() -> H2File.at(address)
                .ifPresentOrElse(file -> file.prepare(flyway.getConfiguration(), check, recordOwner), () -> {
                    check.accept(flyway.getConfiguration().getDataSource());
                    flyway.migrate();
                    recordOwner.run();
                }));
    }

    @Bean
    WatchedInventory inventoryFile(@Value("${quiesce.inventory:inventory.yml}") String file, List<JavaStack> stacks) {
        // Spring would take a Path for a web resource, which cannot begin with ..
        return new WatchedInventory(
                Path.of(file), stacks.stream().map(JavaStack::stack).toList());
    }

    @Bean
    InventoryInForce inventoryInForce(WatchedInventory file, RunInventories stored) {
        return new InventoryInForce(file, stored);
    }

    @Bean
    Inventory inventory(InventoryInForce inForce) {
        return inForce.inventory();
    }

    /** The steps that diagrams may name. */
    @Bean
    StepCatalogue stepCatalogue() {
        return StepCatalogue.ofProduct();
    }

    @Bean(destroyMethod = "close")
    KeyWatch keyWatch(@Qualifier("shells") SshCommandRunner shells, Inventory inventory) {
        KeyWatch watch = new KeyWatch(() -> shells.readKeys(inventory), Duration.ofMinutes(1));
        inventory.onChange(watch::readSoon);
        return watch;
    }

    /** Removes the last job directories when a run ends. During a run, each change removes those of earlier changes. */
    @Bean
    RunEndListener removeJobDirectories(@Qualifier("shells") SshCommandRunner shells) {
        return runId -> shells.removeDueJobDirectories();
    }

    @Bean
    PowerDrivers powerControls(@Qualifier("shells") SshCommandRunner shells, Presence presence) {
        return new PowerDrivers(System.getenv(), shells::runOn, presence::maySendChanges);
    }

    /** Warns of unavailable secrets. Those that come from a command are not tried, since that could delay the start. */
    @Bean
    SecretFetcher secretFetcher(Inventory inventory) {
        SecretFetcher fetcher = new SecretFetcher(System.getenv());
        Logger log = LoggerFactory.getLogger(SecretFetcher.class);
        Runnable warn = () ->
                SecretProblem.findAll(inventory, fetcher, false).forEach(problem -> log.warn("{}", problem.text()));
        warn.run();
        inventory.onChange(warn);
        return fetcher;
    }

    @Bean(destroyMethod = "shutdownNow")
    ExecutorService fanOutThreads() {
        return Executors.newCachedThreadPool(DaemonThreads.named("node"));
    }

    /** A fan-out that is wide enough for unresponsive nodes not to delay the work on the other nodes. */
    @Bean(defaultCandidate = false)
    FanOut everywhere(ExecutorService fanOutThreads) {
        return new FanOut(fanOutThreads, EVERYWHERE);
    }

    @Bean
    FanOut fanOut(ExecutorService fanOutThreads, WorkSettings settings) {
        return new FanOut(fanOutThreads, settings.nodes());
    }
}
