package io.quiesce.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;

/**
 * Runs the application of a test on PostgreSQL instead of the configured H2.
 *
 * <p>The application is closed after its test class. At JVM exit the database would stop first, and the application
 * would wait half a minute for a connection.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ContextConfiguration(initializers = OnPostgres.Database.class)
@DirtiesContext
public @interface OnPostgres {

    /** Makes the database. It goes first, because the product's own initializer fixes the URL that it finds. */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    final class Database implements ApplicationContextInitializer<ConfigurableApplicationContext> {

        @Override
        public void initialize(ConfigurableApplicationContext context) {
            TestPropertyValues.of("spring.datasource.url=" + Postgres.empty().url())
                    .applyTo(context);
            ApplicationListener<ContextRefreshedEvent> check = started -> assertThat(
                            context.getBean(HikariDataSource.class).getJdbcUrl())
                    .startsWith("jdbc:postgresql:");
            context.addApplicationListener(check);
        }
    }
}
