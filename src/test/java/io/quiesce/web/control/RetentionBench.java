package io.quiesce.web.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.database.H2Space;
import io.quiesce.scenario.MovableClock;
import io.quiesce.story.StatusStory;
import io.quiesce.story.scripted.ScriptedHosts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Whether H2's file stops growing when the data does. Each round has 15 status runs, a shutdown of two hosts and its
 * restart, and retention keeps eight rounds. {@code -Dreclaims=false} shows the file without {@link H2Space}.
 */
@DirtiesContext
@TestPropertySource(
        properties = "spring.datasource.url=jdbc:h2:file:./target/retention/${random.uuid};DB_CLOSE_ON_EXIT=FALSE")
class RetentionBench extends StatusStory<ScriptedHosts> {

    private static final int ROUNDS = Integer.getInteger("rounds", 200);
    private static final int KEPT = 8;
    private static final int STATUS_RUNS = 15;

    @Autowired
    private OldRuns oldRuns;

    @Autowired
    private H2Space space;

    @Autowired
    private DataSource pool;

    @Autowired
    private MovableClock clock;

    RetentionBench() {
        super(ScriptedHosts::new);
    }

    @Test
    void theFileStaysWithinThreeTimesItsDataAndSomeSlack() throws SQLException {
        ReflectionTestUtils.setField(space, "isDurableFile", Boolean.valueOf(System.getProperty("reclaims", "true")));
        // H2 waits 45 seconds before it reuses space. Real status runs are minutes apart, and these about 0.1 seconds.
        jdbc.sql("set retention_time 100").update();
        List<Instant> beginnings = new ArrayList<>();
        for (int round = 1; round <= ROUNDS; round++) {
            beginnings.add(clock.instant());
            play();
            oldRuns.remove(beginnings.get(Math.max(0, round - KEPT)));
            if (round % Math.max(1, ROUNDS / 10) == 0) {
                System.out.printf(
                        "after %d status runs and %d shutdowns: %d MiB, of which %d MiB are data%n",
                        round * STATUS_RUNS, round, usage().fileBytes() >> 20, usage().dataBytes() >> 20);
            }
        }
        assertThat(usage().fileBytes()).isLessThan(3 * usage().dataBytes() + (100L << 20));
    }

    private void play() {
        for (int run = 0; run < STATUS_RUNS; run++) {
            checkNow();
            oldRuns.removeSurplus();
            space.reclaim();
        }
        start("hosts-shutdown").approve().endsAt("End_HostsAreOff");
        space.reclaim();
        start("hosts-restart").approve().endsAt("End_HostsAreBack");
        clock.putForward(Duration.ofDays(2));
    }

    private H2Space.Usage usage() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return H2Space.usageOf(connection);
        }
    }
}
