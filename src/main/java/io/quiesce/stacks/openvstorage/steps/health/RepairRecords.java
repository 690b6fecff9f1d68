package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.record.transcript.MemoKind;
import io.quiesce.record.transcript.RunMemos;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import io.quiesce.steps.support.RecordPerRun;
import java.time.Clock;
import java.util.Set;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares the stores in which runs keep track of their repairs, and the decisions that reset a health record. */
@Configuration(proxyBeanMethods = false)
final class RepairRecords {

    @Bean
    RecordPerRun<HealthRecord> healthRecords(RunMemos memos, ClusterLocks locks) {
        return new RecordPerRun<>(memos, MemoKind.HEALTH, locks, HealthRecord.EMPTY, HealthRecord.class);
    }

    @Bean
    RecordPerRun<RabbitRecord> rabbitRecords(RunMemos memos, ClusterLocks locks) {
        return new RecordPerRun<>(memos, MemoKind.RABBITMQ, locks, RabbitRecord.EMPTY, RabbitRecord.class);
    }

    @Bean
    DecisionRule resolveServicesRule(RecordPerRun<HealthRecord> records, Clock clock) {
        return new ResetHealthCheckRule("Task_ResolveServices", Set.of("retry", RestartVolumes.CHOICE), records, clock);
    }

    @Bean
    DecisionRule reviewDifferencesRule(RecordPerRun<HealthRecord> records, Clock clock) {
        return new ResetHealthCheckRule("Task_ReviewDifferences", Set.of("retry"), records, clock);
    }
}
