package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

class SpringSettingsTest {

    @ParameterizedTest
    @CsvSource({
        "logging.file.max-history, logging.logback.rollingpolicy.max-history",
        "server.error.includeMessage, spring.web.error",
        "spring.jackson.serialization.indent-output, spring.jackson2"
    })
    void anOldNameIsRefusedWithTheNewOne(String before, String now) {
        assertThatThrownBy(() -> valueOf(now, "--" + before + "=1")).hasMessageContaining("is now called " + now);
    }

    @Test
    void forwardedHeadersCountUnlessEitherNameSaysOtherwise() {
        String name = "server.request.header.forwarded.strategy";

        assertThat(valueOf(name)).isEqualTo("web-server");
        assertThat(valueOf(name, "--" + name + "=none")).isEqualTo("none");
        // Spring Boot refuses to start if both have a value
        assertThat(valueOf(name, "--server.forward-headers-strategy=none")).isEmpty();
    }

    private static String valueOf(String name, String... arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(arguments));
        SpringSettings.refuseRenamed(environment);
        new SpringSettings().postProcessEnvironment(environment, new SpringApplication());
        return Binder.get(environment).bind(name, String.class).orElse("");
    }
}
