package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.run.lock.Memos;
import io.quiesce.runbooks.questions.DecisionRule;
import java.time.Clock;
import java.util.Set;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares the decisions that reset a health record. */
@Configuration(proxyBeanMethods = false)
final class HealthCheckRules {

    @Bean
    DecisionRule resolveServicesRule(Memos memos, Clock clock) {
        return new ResetHealthCheckRule("Task_ResolveServices", Set.of("retry", RestartVolumes.CHOICE), memos, clock);
    }

    @Bean
    DecisionRule reviewDifferencesRule(Memos memos, Clock clock) {
        return new ResetHealthCheckRule("Task_ReviewDifferences", Set.of("retry"), memos, clock);
    }
}
