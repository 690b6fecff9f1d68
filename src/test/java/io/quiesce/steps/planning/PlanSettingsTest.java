package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PlanSettingsTest {

    @Test
    void aPlanMayBeSurveyedAgainEachTimeAndNeverBeforeItIsMade() {
        assertThat(new PlanSettings(Duration.ZERO).freshFor()).isZero();
        assertThatThrownBy(() -> new PlanSettings(Duration.ofMinutes(-1)))
                .hasMessage("quiesce.plan.fresh-for is PT-1M, expected zero or more");
    }
}
