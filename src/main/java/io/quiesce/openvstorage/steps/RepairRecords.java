package io.quiesce.openvstorage.steps;

import io.quiesce.lease.Leases;
import io.quiesce.steps.RecordPerRun;
import io.quiesce.transcript.MemoKind;
import io.quiesce.transcript.RunMemos;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares the stores in which runs keep track of their repairs. */
@Configuration(proxyBeanMethods = false)
final class RepairRecords {

    @Bean
    RecordPerRun<HealthRecord> healthRecords(RunMemos memos, Leases leases) {
        return new RecordPerRun<>(memos, MemoKind.HEALTH, leases, HealthRecord.EMPTY, HealthRecord.class);
    }

    @Bean
    RecordPerRun<RabbitRecord> rabbitRecords(RunMemos memos, Leases leases) {
        return new RecordPerRun<>(memos, MemoKind.RABBITMQ, leases, RabbitRecord.EMPTY, RabbitRecord.class);
    }
}
