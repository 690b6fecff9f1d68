package io.quiesce.app.start;

import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Lets settings work under the names that they had in Spring Boot 3. If both names are set, the new one wins. */
final class RenamedSettings implements EnvironmentPostProcessor {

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
        Binder settings = Binder.get(environment);
        Map<String, Object> renamed = new HashMap<>();
        RENAMED.forEach((before, now) -> {
            BindResult<String> single = settings.bind(before, String.class);
            if (single.isBound()) {
                renamed.put(now, single.get());
            } else {
                settings.bind(before, Bindable.mapOf(String.class, String.class))
                        .ifBound(below -> below.forEach((name, value) -> renamed.put(now + "." + name, value)));
            }
        });
        if (!settings.bind(FORWARDED_BEFORE, String.class).isBound()) {
            renamed.put(FORWARDED, "web-server");
        }
        environment.getPropertySources().addLast(new MapPropertySource("renamed settings", renamed));
    }
}
