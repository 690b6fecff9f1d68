package io.quiesce.story.approval;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Terminal;
import io.quiesce.automation.status.Scheduler;
import io.quiesce.run.lock.Holds;
import io.quiesce.run.row.RunRow;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryInventory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;

/** The inventory has a weekly window of four hours, which first opens in 20 hours. */
@Tag(Part.STORIES)
class MaintenanceWindowStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String PLAN = "Task_ApprovePlan";
    private static final String SECOND_PERSON = "      approval: { second-person: true }\n";

    @Autowired
    private Clock clock;

    @Autowired
    private Scheduler scheduler;

    @Autowired
    private Holds holds;

    private Instant opens;

    MaintenanceWindowStoriesIT() {
        super(ScriptedHosts::new);
    }

    @BeforeEach
    void addWindow() {
        opens = clock.instant().plus(Duration.ofHours(20)).truncatedTo(ChronoUnit.MINUTES);
        save("patch: true", "");
    }

    private void save(String variables, String rule) {
        String cron = DateTimeFormatter.ofPattern("m H * * EEE", Locale.ENGLISH).format(opens.atZone(ZoneOffset.UTC));
        saveInventory(StoryInventory.USUAL.replaceFirst(
                "(?s)      schedule:.*?(?=    - name: ceph)", rule + """
                      schedule:
                        windows:
                          - { runbook: hosts-rolling-reboot, cron: '%s', lasts: 4h, reason: Patches <b>, variables: { %s } }
                """.formatted(cron, variables)));
        scheduler.startWhatIsDue();
    }

    /** Moves to this many hours after the first opening, and follows the schedule as two engines would. */
    private void at(int hours) {
        time.pass(Duration.between(clock.instant(), opens.plus(Duration.ofHours(hours))));
        Stream.of(1, 2).parallel().forEach(_ -> scheduler.startWhatIsDue());
        time.runWhatIsDue();
    }

    private List<String> waiting() {
        return jdbc.sql("select root_id from waiting_run").query(String.class).list();
    }

    private StoryRun theRun() {
        assertThat(waiting()).hasSize(1);
        return new StoryRun(new Run(port, waiting().getFirst(), "hosts"), port, time, jdbc);
    }

    private JsonNode nextWindow() {
        return new Desk(port, "auditor").get("/api/v1/clusters/hosts").body().path("nextWindow");
    }

    private long announcements() {
        return jdbc.sql("select count(*) from matter where subject like 'info-%' and root_id = ''")
                .query(Long.class)
                .single();
    }

    private void assertMissed(StoryRun run, String why) {
        run.endsAt(RunRow.MISSED);
        assertThat(run.column("select ending from run where id = ?").getFirst()).contains(why);
    }

    @Test
    void itFiresTwiceAndChangesOnlyWhatWasApproved() {
        at(-13);
        assertThat(waiting()).isEmpty();
        assertThat(nextWindow().path("from").asText()).isEqualTo(opens.toString());

        at(-12);
        StoryRun first = theRun().approve();
        at(-1);
        assertThat(first.isLocked()).isFalse();
        assertThat(hosts.changes()).isEmpty();
        assertThat(nextWindow().path("run").asText()).isEqualTo(first.id());
        for (String page : List.of("/", "/clusters/hosts")) {
            assertThat(new String(new Desk(port, "auditor").file(page), UTF_8))
                    .containsSubsequence("Next window", first.id(), "Patches &lt;b&gt;");
        }

        first.endsAt(DONE);
        at(2);
        assertThat(waiting()).isEmpty();
        assertThat(hosts.changes("patch")).containsExactly("db-1", "db-2");
        assertThat(nextWindow().path("from").asText())
                .isEqualTo(opens.plus(Duration.ofDays(7)).toString());

        List<String> changes = hosts.changes();
        at(7 * 24 - 12);
        StoryRun second = theRun();
        second.asks(PLAN);
        at(7 * 24 + 4);
        assertMissed(second, "Nobody approved");
        assertThat(hosts.changes()).isEqualTo(changes);
    }

    @Test
    void theCommandLineShowsTheNextWindow(@TempDir Path home) throws IOException {
        assertThat(Terminal.printed(home, port, "quiesce status"))
                .containsPattern("Next window of hosts: .*, Patches <b> .hosts-rolling-reboot.");
    }

    @Test
    void aRunThatHasTheLockDoesNotKeepItFromAsking() {
        StoryRun other = start("hosts-shutdown");
        other.asks(PLAN);

        at(-12);
        StoryRun run = theRun().approve();
        other.asks(PLAN).answer("reject");
        at(0);

        run.endsAt(DONE);
    }

    @Test
    void underTheRuleOfASecondPersonTwoPeopleApprove() {
        save("patch: true", SECOND_PERSON);
        at(-12);
        StoryRun run = theRun().approve();

        run.asks(PLAN).refuses("operator", "approve", "operator gave the first approval");
        assertThat(run.column("select approved_by from plan where root_id = ?")).containsOnlyNulls();
        run.asks(PLAN).answerAs("approver", "approve");
        at(0);

        run.endsAt(DONE);
        assertThat(run.decisions()).containsExactly("operator approve", "approver approve");
    }

    @Test
    void oneOfTwoApprovalsChangesNothing() {
        save("patch: true", SECOND_PERSON);
        at(-12);
        StoryRun run = theRun().approve();

        at(0);
        at(4);

        assertMissed(run, "No second person");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void removingTheEntryEndsItsApprovedRun() {
        at(-12);
        StoryRun run = theRun().approve();

        saveInventory(StoryInventory.USUAL.replaceFirst("(?s)      schedule:.*?(?=    - name: ceph)", ""));
        at(-11);

        assertMissed(run, "changed in the inventory, or removed");
        at(7 * 24);
        assertThat(waiting()).isEmpty();
        assertThat(hosts.changes()).isEmpty();
        assertThat(nextWindow().isNull()).isTrue();
    }

    @Test
    void anEditedEntryAsksAfresh() {
        at(-12);
        StoryRun run = theRun().approve();

        at(-11);
        save("patch: false", "");

        assertMissed(run, "changed in the inventory");
        theRun().asks(PLAN);
    }

    @Test
    void nobodyIsAskedDuringAHoldAndPeopleAreToldOnce() {
        long before = announcements();
        holds.place("hosts", LocalDate.now(clock).plusDays(30), "year end", "admin");
        try {
            at(-12);
            at(7 * 24 + 1);
            at(7 * 24 + 2);
            assertThat(waiting()).isEmpty();
            assertThat(announcements()).isEqualTo(before + 1);
        } finally {
            holds.lift("hosts", "over", "admin");
        }

        at(7 * 24 + 3);

        theRun().approve().endsAt(DONE);
    }

    @Test
    void aRefusedStartIsReportedOnce() {
        long before = announcements();
        save("pach: true", "");

        at(-12);
        at(-11);

        assertThat(waiting()).isEmpty();
        assertThat(announcements()).isEqualTo(before + 1);
    }

    @Test
    void checkingABlockedPlanAgainKeepsItsTime() {
        hosts.fault("db-2", Fault.UNREACHABLE);
        at(-12);
        StoryRun blocked = theRun();
        blocked.asks(PLAN).refuses("operator", "approve", "blocked").answer("reject");
        time.runWhatIsDue();
        hosts.fix("db-2", Fault.UNREACHABLE);

        new Desk(port, "operator").post("/runs/%s/again?same=true".formatted(blocked.id()), null);
        StoryRun again = theRun().approve();
        at(-1);

        assertThat(hosts.changes()).isEmpty();
        again.endsAt(DONE);
    }
}
