package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

class RenamedSettingsTest {

    @ParameterizedTest
    @CsvSource({
        "logging.file.max-history, logging.logback.rollingpolicy.max-history, 30",
        "server.error.includeMessage, spring.web.error.include-message, always",
        "server.error.whitelabel.enabled, spring.web.error.whitelabel.enabled, false",
        "spring.jackson.serialization.indent-output, spring.jackson2.serialization.indent-output, true"
    })
    void anOldNameSetsTheNewOne(String before, String now, String value) {
        assertThat(valueOf(now, "--" + before + "=" + value)).isEqualTo(value);
    }

    @Test
    void theNewNameWins() {
        assertThat(valueOf("spring.web.error.path", "--server.error.path=/old", "--spring.web.error.path=/new"))
                .isEqualTo("/new");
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
        new RenamedSettings().postProcessEnvironment(environment, new SpringApplication());
        return Binder.get(environment).bind(name, String.class).orElse("");
    }
}
