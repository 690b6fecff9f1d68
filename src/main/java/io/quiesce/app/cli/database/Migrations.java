package io.quiesce.app.cli.database;

import io.quiesce.app.cli.CliException;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.execution.EngineTime;
import java.time.ZoneId;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.migration.JavaMigration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.core.type.filter.AssignableTypeFilter;

/** Runs the server's migrations without a server. */
final class Migrations {

    private final JavaMigration[] inJava;

    /** Switches this JVM to UTC, as the server does before it migrates. */
    Migrations(ZoneId zone) {
        TimeFormat.showIn(zone);
        EngineTime.keepInUtc(zone);
        try (var beans = new AnnotationConfigApplicationContext()) {
            var scanner = new ClassPathBeanDefinitionScanner(beans, false);
            scanner.addIncludeFilter(new AssignableTypeFilter(JavaMigration.class));
            scanner.scan("io.quiesce");
            beans.registerBean(ZoneId.class, () -> zone);
            beans.refresh();
            inJava = beans.getBeansOfType(JavaMigration.class).values().toArray(JavaMigration[]::new);
        }
    }

    void applyTo(DataSource database) {
        Flyway flyway = Flyway.configure()
                .dataSource(database)
                .javaMigrations(inJava)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load();
        MigrationInfo newest = flyway.info().current();
        if (newest != null && !newest.getState().isResolved()) {
            throw CliException.fault(
                    "The database has migration %s, which this release does not know. Copy it with the release that last used it."
                            .formatted(newest.getVersion()));
        }
        flyway.migrate();
    }
}
