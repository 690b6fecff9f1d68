package io.quiesce.support;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.step.ToldSteps;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The beans that {@link InEngine} adds to the application. */
@TestConfiguration(proxyBeanMethods = false)
class EngineFixture {

    /** All nodes are up: each class can run alone, and in any order. */
    @Bean
    @Primary
    ScriptedCommandRunner nodes() {
        return new ScriptedCommandRunner()
                .when("true")
                .prints("")
                .when("cat /proc/uptime")
                .prints("86400.00 1.00");
    }

    @Bean
    ToldSteps doAsTold() {
        return new ToldSteps();
    }

    @Bean
    JavaDelegate delegateAsTold(ToldSteps told) {
        return told::delegate;
    }

    @Bean
    Runs runs(RuntimeService runtime, RepositoryService repository, TaskService tasks, JdbcClient jdbc) {
        return new Runs(runtime, repository, tasks, jdbc);
    }
}
