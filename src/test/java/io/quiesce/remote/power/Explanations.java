package io.quiesce.remote.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.remote.power.SwitchResult.SwitchRefused;

/** Asserts the kind of an answer, and returns its explanation. */
final class Explanations {

    private Explanations() {}

    static String whyUnknown(PowerState state) {
        assertThat(state).isInstanceOf(PowerUnknown.class);
        return ((PowerUnknown) state).why();
    }

    static String whyRefused(SwitchResult answer) {
        assertThat(answer).isInstanceOf(SwitchRefused.class);
        return ((SwitchRefused) answer).why();
    }
}
