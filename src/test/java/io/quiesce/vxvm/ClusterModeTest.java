package io.quiesce.vxvm;

import static io.quiesce.vxvm.Fixtures.assertUnreadable;
import static io.quiesce.vxvm.Samples.answered;
import static io.quiesce.vxvm.Samples.ended;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterModeTest {

    private static final Mode KNOWS_NOTHING = new Mode(false, CvmRole.OUT, Optional.empty(), Optional.empty());

    @ParameterizedTest
    @CsvSource({
        "MASTER, MASTER",
        "SLAVE, SLAVE",
        "PRIMARY, MASTER",
        "Primary, MASTER",
        "Secondary, SLAVE",
        "master, MASTER",
        "role not set, NOT_SET"
    })
    void readsTheWordsOfAllVersions(String word, CvmRole role) {
        assertThat(ClusterMode.read(answered("mode: enabled: cluster active - " + word + "\nmaster: mozart\n")))
                .isEqualTo(new Mode(true, role, Optional.of("mozart"), Optional.empty()));
    }

    @Test
    void readsWhatIsGoingOn() {
        assertThat(ClusterMode.read(answered(Samples.MODE_JOINING)))
                .isEqualTo(new Mode(true, CvmRole.NOT_SET, Optional.of("mozart"), Optional.of("joining")));
        assertThat(ClusterMode.read(answered("mode: enabled: cluster active - PRIMARY\nprimary: mozart\n"))
                        .master())
                .hasValue("mozart");
        assertThat(ClusterMode.read(answered(Samples.MODE_OUT)))
                .isEqualTo(new Mode(true, CvmRole.OUT, Optional.empty(), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mode: disabled", "mode: booted", "mode: not-running"})
    void aVxconfigdThatIsNotEnabledKnowsNothing(String text) {
        assertThat(ClusterMode.read(answered(text))).isEqualTo(KNOWS_NOTHING);
    }

    @Test
    void refusesHalfAnAnswer() {
        assertUnreadable(() -> ClusterMode.read(answered("mode: enabled")));
        assertUnreadable(() -> ClusterMode.read(answered("mode: enabled: cluster active")));
        assertUnreadable(() -> ClusterMode.read(answered("mode: enabled: cluster active - MASTER")))
                .hasMessageContaining("master: …");
        assertUnreadable(() -> ClusterMode.read(ended(1, "")));
        assertUnreadable(() -> ClusterMode.read(ended(1, Samples.MODE_OUT)));
    }

    @Test
    void aVersionThatIsNotSaidIsEmpty() {
        assertThat(ClusterMode.protocol(answered("Cluster running at protocol 120")))
                .hasValue(120);
        assertThat(ClusterMode.protocol(answered(""))).isEmpty();
        assertThat(ClusterMode.protocol(ended(1, "usage: vxdctl …".replace('…', '.'))))
                .isEmpty();
        assertUnreadable(() -> ClusterMode.protocol(answered("Cluster running at protocol")));
    }
}
