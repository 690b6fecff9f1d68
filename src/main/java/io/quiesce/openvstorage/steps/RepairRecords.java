package io.quiesce.openvstorage.steps;

import io.quiesce.lease.Leases;
import io.quiesce.steps.RecordPerRun;
import io.quiesce.transcript.RunRecords;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares the stores in which runs keep track of their repairs. */
@Configuration(proxyBeanMethods = false)
final class RepairRecords {

    @Bean
    RecordPerRun<HealthRecord> healthRecords(RunRecords rows, Leases leases) {
        return new RecordPerRun<>(rows, RunRecords.Kind.HEALTH, leases, HealthRecord.EMPTY, HealthRecord.class);
    }

    @Bean
    RecordPerRun<RabbitRecord> rabbitRecords(RunRecords rows, Leases leases) {
        return new RecordPerRun<>(rows, RunRecords.Kind.RABBITMQ, leases, RabbitRecord.EMPTY, RabbitRecord.class);
    }
}
