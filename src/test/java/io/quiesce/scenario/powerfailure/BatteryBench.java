package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.openvstorage.PowerScenarioIT;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Compares the time from a report to the first change with that of the same shutdown's pre-flight checks. */
class BatteryBench extends PowerScenarioIT {

    private static final Duration MAX_EXTRA = Duration.ofSeconds(10);

    @Autowired
    private Clock clock;

    @ParameterizedTest
    @CsvSource({
        "ovs-lab, open-vstorage-shutdown, ask",
        "ovs-lab, open-vstorage-shutdown, go-on",
        "site-lab, site-shutdown, ask",
        "site-lab, site-shutdown, go-on"
    })
    void theFirstChangeFollowsThePreflightChecksAtOnce(String name, String runbook, String ifNotReady) {
        resetSite();
        approveInAdvance("cluster=%s&ifNotReady=%s".formatted(name, ifNotReady));
        Map<String, Object> planOnly = Map.of("cluster", name, "reason", "benchmark", "planOnly", true);
        // warms the engine up
        endWithoutPeople(Run.start(port, runbook, planOnly));
        Instant begun = clock.instant();
        endWithoutPeople(Run.start(port, runbook, planOnly));
        Duration checks = Duration.between(
                begun,
                firstTime(
                        "select max(ended_at) from read_only_run where taken_at >= ? and person = 'operator'", begun));

        Instant reported = clock.instant();
        ups().post("/power-failure?cluster=" + name, null);
        Duration untilChange = Duration.between(
                reported, firstTime("select min(sent_at) from command where kind = 'act' and sent_at >= ?", reported));

        System.out.printf(
                "%s with %s: pre-flight checks %d ms, from the report to the first change %d ms%n",
                name, ifNotReady, checks.toMillis(), untilChange.toMillis());
        resetSite();
        assertThat(untilChange).isLessThan(checks.plus(MAX_EXTRA));
    }

    private Instant firstTime(String sql, Instant since) {
        return await().atMost(PATIENCE)
                .until(
                        () -> jdbc.sql(sql)
                                .param(since.atOffset(ZoneOffset.UTC))
                                .query(OffsetDateTime.class)
                                .optional(),
                        Optional::isPresent)
                .orElseThrow()
                .toInstant();
    }
}
