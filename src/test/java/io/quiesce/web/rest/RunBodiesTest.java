package io.quiesce.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.RunStatus;
import io.quiesce.web.history.Tone;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunBodiesTest {

    @ParameterizedTest
    @CsvSource({
        "work, true, running",
        "waits, true, waiting",
        "bad, true, stuck",
        "bad, false, not_done",
        "good, false, done",
        "remarks, false, done_with_remarks",
        "over, false, ended"
    })
    void aStatusTellsWhetherTheRunIsActive(Tone tone, boolean isActive, RunStatus expected) {
        assertThat(RunBodies.status(tone, isActive)).isEqualTo(expected);
        assertThat(expected.isActive()).isEqualTo(isActive);
    }
}
