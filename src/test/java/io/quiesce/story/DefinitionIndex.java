package io.quiesce.story;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The stories deploy thousands of versions into one engine, which would read them all at each start of a process. */
@TestConfiguration(proxyBeanMethods = false)
class DefinitionIndex {

    @Bean
    ApplicationRunner indexDefinitions(JdbcClient jdbc) {
        return arguments -> jdbc.sql("create index if not exists definition_by_key on ACT_RE_PROCDEF (KEY_, VERSION_)")
                .update();
    }
}
