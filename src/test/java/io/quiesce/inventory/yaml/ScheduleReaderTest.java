package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Timing;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleReaderTest extends InventoryFolder {

    private static final String SHUTDOWN = "runbook: open-vstorage-shutdown";

    @Test
    void nothingIsScheduledUnlessTheInventorySaysSo() {
        assertThat(read(ONE_NODE).clusters().get(0).schedule()).isEqualTo(Schedule.NONE);
    }

    @Test
    void readsIntervalsNodesAndVariables() {
        Schedule schedule = schedule(
                "{ state: 5m, readiness: [{ runbook: open-vstorage-stop-server, node: ovs-m1, variables: { vms: refuse }, every: 7d }] }");

        assertThat(schedule.state()).contains(new Timing.Every(Duration.ofMinutes(5)));
        assertThat(schedule.readiness())
                .containsExactly(new Schedule.PlanOnly(
                        "open-vstorage-stop-server",
                        "ovs-m1",
                        Map.of("vms", "refuse"),
                        new Timing.Every(Duration.ofDays(7))));
    }

    @ParameterizedTest
    @CsvSource({
        "0 6 * * mon-fri, 2026-03-27T05:00:00Z, 2026-03-30T04:00:00Z",
        "0 6 * * 0, 2026-01-01T00:00:00Z, 2026-01-04T05:00:00Z",
        "*/15 * * * *, 2026-01-01T00:01:00Z, 2026-01-01T00:15:00Z",
        "0 2 * * TUE#2, 2027-01-12T01:00:00Z, 2027-02-09T01:00:00Z",
        // 02:30 does not exist on 28 March, and comes twice on 31 October
        "30 2 * * SUN, 2027-03-27T00:00:00Z, 2027-03-28T01:30:00Z",
        "30 2 * * SUN, 2027-10-30T00:00:00Z, 2027-10-31T00:30:00Z",
        "30 2 * * SUN, 2027-10-31T00:30:00Z, 2027-11-07T01:30:00Z",
        "30 2 * * SUN, 2027-10-31T01:10:00Z, 2027-11-07T01:30:00Z"
    })
    void aCronLineCountsInTheZoneOfTheSettings(String line, Instant last, Instant next) {
        Timing timing = schedule("{ readiness: [{ %s, cron: '%s' }] }".formatted(SHUTDOWN, line))
                .readiness()
                .get(0)
                .timing();

        assertThat(timing.next(last, ZoneId.of("Europe/Brussels"))).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "state: 10s | state | from 1 minute",
                "state: | state | from 1 minute",
                "stat: 5m | stat | did you mean",
                "readiness: [{ @ }] | readiness[0].every | or the key cron",
                "readiness: [{ @, every: 1h, cron: '0 6 * * *' }] | readiness[0].every | one of the two",
                "readiness: [{ @, cron: '0 0 6 * * *' }] | readiness[0].cron | five cron fields",
                "readiness: [{ @, cron: '0 25 * * *' }] | readiness[0].cron | five cron fields",
                "readiness: [{ @, cron: '0 6 30 2 *' }] | readiness[0].cron | match some day",
                "readiness: [{ @, cron: '0 6 1 * mon' }] | readiness[0].cron | day of the week",
                "readiness: [{ runbook: ceph-shutdown, every: 1h }] | readiness[0].runbook | begins with open-vstorage-",
                "readiness: [{ runbook: open-vstorage-status, every: 1h }] | readiness[0].runbook | with a plan",
                "readiness: [{ @, every: 1h, node: ovs-m9 }] | readiness[0].node | a node of this cluster",
                "readiness: [{ @, every: 1h, variables: { planOnly: no } }] | readiness[0].variables.planOnly | none of",
                "readiness: [{ @, every: 1h }, { @, every: 2h }] | readiness[1] | each of them once",
                "windows: [{ @, cron: '0 2 * * *' }] | windows[0].lasts | such as 4h",
                "windows: [{ @, lasts: 1h }] | windows[0].cron | five cron fields",
                "windows: [{ @, cron: '0 2 * * *', lasts: 1h, ask-before: 31d }] | windows[0].ask-before | 30 days",
                "windows: [{ @, cron: '0 2 * * *', lasts: 1h, variables: { notAfter: x } }] | windows[0].variables.notAfter | none of",
                "windows: [{ @, cron: '0 2 * * *', lasts: 1h }, { @, cron: '0 2 * * *', lasts: 1h }] | windows[1] | once"
            })
    void aFaultNamesItsPlaceAndWhatWasExpected(String schedule, String path, String expected) {
        InventoryFault fault = onlyFault(yaml("{ " + schedule.replace("@", SHUTDOWN) + " }"));

        assertThat(fault.path()).endsWith("clusters[0].schedule." + path);
        assertThat(fault.expected()).contains(expected);
    }

    private Schedule schedule(String schedule) {
        return read(yaml(schedule)).clusters().get(0).schedule();
    }

    private static String yaml(String schedule) {
        return ONE_NODE + "      schedule: " + schedule + "\n";
    }
}
