package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceGroupTest {

    private final SampleGroup db = new SampleVcs().database("db").on("a");

    @Test
    void isOnlineIfOnlyDisabledResourcesMakeItPartial() {
        db.without("a", "db_lsnr").disableResource("db_lsnr", "a");

        assertThat(db.build().isOnline("a")).isTrue();
    }

    @Test
    void isNotOnlineIfAnEnabledResourceIsMissingToo() {
        db.resource("spare", "IP").without("a", "db_lsnr", "spare").disableResource("spare", "a");

        assertThat(db.build().isOnline("a")).isFalse();
    }

    @Test
    void isNotOnlineIfTheMissingResourceIsDisabledOnlyElsewhere() {
        db.without("a", "db_lsnr").disableResource("db_lsnr", "b");

        assertThat(db.build().isOnline("a")).isFalse();
    }

    @Test
    void isNotOnlineIfNothingExplainsWhyItIsPartial() {
        assertThat(db.flags("a", "PARTIAL").build().isOnline("a")).isFalse();
    }

    @Test
    void aResourceWithoutAutoStartDoesNotCount() {
        db.resource("spare", "IP")
                .without("a", "db_lsnr", "spare")
                .disableResource("spare", "a")
                .noAutoStart("db_lsnr");

        assertThat(db.build().isOnline("a")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"STARTING", "STOPPING", "RETIRED"})
    void isNotOnlineWhileItIsPartialAndOnItsWay(String flag) {
        db.without("a", "db_lsnr").disableResource("db_lsnr", "a").flags("a", "PARTIAL", flag);

        assertThat(db.build().isOnline("a")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTING", "STOPPING"})
    void isMovingWhileOneResourceIs(Resource.State state) {
        ServiceGroup group = db.state("a", "db_lsnr", state).build();

        assertThat(group.transitions("a")).containsExactly("a");
        assertThat(group.isOnline("a")).isFalse();
        assertThat(group.stateText("a")).contains("ONLINE", "db_lsnr", state.name());
    }

    @Test
    void runsWithTheResourcesThatAreOnline() {
        ServiceGroup group = db.without("a", "db_lsnr").build();

        assertThat(group.runsWith(List.of("db_ora", "db_mnt"), "a")).isTrue();
        assertThat(group.runsWith(List.of("db_lsnr"), "a")).isFalse();
        assertThat(group.runsWith(List.of(), "b")).isFalse();
    }
}
