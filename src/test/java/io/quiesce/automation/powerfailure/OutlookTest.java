package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.powerfailure.Outlook.ClusterPrediction;
import io.quiesce.automation.powerfailure.Outlook.Course;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutlookTest {

    private static final List<List<ClusterPrediction>> TIERS = List.of(
            List.of(fate("web", Course.unattended)),
            List.of(fate("db", Course.waits), fate("cache", Course.unattended)),
            List.of(fate("ceph", Course.unattended), fate("old", Course.off)));

    private static ClusterPrediction fate(String cluster, Course course) {
        return new ClusterPrediction(cluster, course, "");
    }

    @ParameterizedTest
    @CsvSource({"false, true, web db cache ceph", "true, false, db ceph", "true, true, db"})
    void aClusterThatWaitsHoldsOthersUp(boolean goesOn, boolean hasBattery, String waiting) {
        assertThat(Outlook.adjustForTiers(TIERS, goesOn, hasBattery))
                .filteredOn(ClusterPrediction::waits)
                .map(ClusterPrediction::cluster)
                .containsExactly(waiting.split(" "));
    }

    @Test
    void onlyAClusterThatBeginsToWaitIsWorse() {
        Outlook now = new Outlook(Instant.EPOCH, List.of(fate("web", Course.waits), fate("db", Course.waits)));

        assertThat(now.worseThan(TIERS.get(1))).map(ClusterPrediction::cluster).containsExactly("web");
    }
}
