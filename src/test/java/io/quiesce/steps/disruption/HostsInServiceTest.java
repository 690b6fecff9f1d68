package io.quiesce.steps.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.OpenChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostsInServiceTest {

    private static OpenChange open(String node, String phrase) {
        return OpenChange.of(node, OpenChange.DRAWN, phrase, phrase);
    }

    private static HostsInService twoHostsWith(OpenChange... open) {
        return new HostsInService("web", List.of("a", "b"), List.of(open));
    }

    @Test
    void hostsWithoutOpenChangesAreInService() {
        assertThat(twoHostsWith().problems()).isEmpty();
        assertThat(twoHostsWith().noneLeft(List.of())).isEmpty();
    }

    @Test
    void eachHostWithOpenChangesIsOneWarningThatNamesThem() {
        assertThat(twoHostsWith(open("b", "drained"), open("a", "depooled"), open("b", "muted"))
                        .problems())
                .extracting(CheckResult::subject, CheckResult::status, CheckResult::objectNames)
                .containsExactly(
                        tuple("a", CheckStatus.WARNING, List.of("depooled")),
                        tuple("b", CheckStatus.WARNING, List.of("drained", "muted")));
    }

    @Test
    void aFailedPatchKeepsNoHostOutOfService() {
        HostsInService hosts = twoHostsWith(OpenChange.of("a", OpenChange.FAILED_PATCH, "patch", "a patch failed"));

        assertThat(hosts.problems()).isEmpty();
        assertThat(hosts.noneLeft(List.of("b"))).isEmpty();
    }

    @Test
    void oneHostInServiceIsEnough() {
        assertThat(twoHostsWith(open("a", "drained")).noneLeft(List.of("a"))).isEmpty();
    }

    @Test
    void noneIsLeftIfAllHaveOpenChanges() {
        assertThat(twoHostsWith(open("a", "drained"), open("b", "drained")).noneLeft(List.of()))
                .isPresent();
    }

    @Test
    void noneIsLeftIfAllAreSilent() {
        assertThat(twoHostsWith().noneLeft(List.of("a", "b"))).isPresent();
    }

    @Test
    void havingNoOtherHostIsAWarning() {
        assertThat(new HostsInService("web", List.of(), List.of()).noneLeft(List.of()))
                .map(CheckResult::status)
                .contains(CheckStatus.WARNING);
    }
}
