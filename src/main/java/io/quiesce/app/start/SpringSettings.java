package io.quiesce.app.start;

import io.quiesce.app.cli.CliException;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Sets one default of Spring Boot, and refuses the names of Spring Boot 3 that it would silently ignore. */
final class SpringSettings implements EnvironmentPostProcessor {

    /** The new names by the old ones. A name includes the settings below it. */
    private static final Map<String, String> RENAMED = Map.of(
            "logging.file.clean-history-on-start", "logging.logback.rollingpolicy.clean-history-on-start",
            "logging.file.max-history", "logging.logback.rollingpolicy.max-history",
            "logging.file.max-size", "logging.logback.rollingpolicy.max-file-size",
            "logging.file.total-size-cap", "logging.logback.rollingpolicy.total-size-cap",
            "logging.pattern.rolling-file-name", "logging.logback.rollingpolicy.file-name-pattern",
            "server.error", "spring.web.error",
            "server.servlet.encoding", "spring.servlet.encoding",
            "spring.jackson", "spring.jackson2");

    /**
     * By default, Tomcat believes what a trusted proxy says of the browser's connection. That default
     * cannot stand in {@code application.yml}: Spring Boot still reads the old name, and refuses to start with both.
     */
    private static final String FORWARDED = "server.request.header.forwarded.strategy";

    private static final String FORWARDED_BEFORE = "server.forward-headers-strategy";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (!Binder.get(environment).bind(FORWARDED_BEFORE, String.class).isBound()) {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("defaults", Map.of(FORWARDED, "web-server")));
        }
    }

    /** @throws CliException if a setting has a name that Spring Boot no longer reads */
    static void refuseRenamed(ConfigurableEnvironment environment) {
        Binder settings = Binder.get(environment);
        RENAMED.forEach((before, now) -> {
            if (settings.bind(before, String.class).isBound()
                    || settings.bind(before, Bindable.mapOf(String.class, String.class))
                            .isBound()) {
                throw CliException.usage("The setting %s is now called %s. Rename it.".formatted(before, now));
            }
        });
    }
}
