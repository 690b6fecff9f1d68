package io.quiesce.web.control;

import io.quiesce.scenario.MovableClock;
import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/**
 * Whether retention keeps H2's file from growing. Shuts down and restarts Open vStorage again and again, first without
 * retention, and then with one that keeps as many runs as there are by then.
 */
@DirtiesContext
@TestPropertySource(
        properties = "spring.datasource.url=jdbc:h2:file:./target/retention/${random.uuid};DB_CLOSE_ON_EXIT=FALSE")
class RetentionBench extends Story<ScriptedOpenVStorage> {

    private static final int KEPT = 8;
    private static final int PERIODS = Integer.getInteger("periods", 4);

    private final List<Instant> beginnings = new ArrayList<>();

    @Autowired
    private OldRuns oldRuns;

    @Autowired
    private MovableClock clock;

    RetentionBench() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void comparesTheGrowthWithAndWithoutRetention() {
        // H2 waits 45 seconds before it reuses space, which is nothing between real runs
        jdbc.sql("set retention_time 0").update();
        double withoutRetention = growthInPeriod();
        for (int period = 1; period <= PERIODS; period++) {
            System.out.printf(Locale.ROOT, "ratio: %.2f%n", growthInPeriod() / withoutRetention);
        }
    }

    /** Returns by how many MiB the file has grown. */
    private double growthInPeriod() {
        double before = fileMiB();
        int removed = 0;
        for (int round = 0; round < KEPT; round++) {
            beginnings.add(clock.instant());
            start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");
            start("open-vstorage-restart").approve().endsAt("End_EnvironmentIsBack");
            clock.putForward(Duration.ofDays(2));
            removed += oldRuns.remove(beginnings.get(Math.max(0, beginnings.size() - KEPT)));
        }
        System.out.printf(
                Locale.ROOT,
                "%d runs added, %d removed: %.0f to %.0f MiB, of which H2 says that %s %% are in use%n",
                2 * KEPT,
                removed,
                before,
                fileMiB(),
                info("CHUNKS_FILL_RATE"));
        return fileMiB() - before;
    }

    private double fileMiB() {
        return Long.parseLong(info("FILE_SIZE")) / 1024.0 / 1024;
    }

    private String info(String name) {
        return jdbc.sql("select setting_value from information_schema.settings where setting_name = ?")
                .param("info." + name)
                .query(String.class)
                .single();
    }
}
