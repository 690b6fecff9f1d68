package io.quiesce.steps.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.steps.support.ApplicationFindings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemainingHostsTest {

    private static final Map<String, Set<String>> SHOP_ON_BOTH = Map.of("shop", Set.of("web-1", "web-2"));
    private static final List<String> GOING = List.of("web-1");

    private static RemainingHosts remaining(Map<String, Set<String>> planned, String... running) {
        HostState other = new HostState("web-2", Optional.empty(), Set.of(running), Optional.empty());
        return new RemainingHosts("web", List.of(other), planned);
    }

    @Test
    void nothingSpeaksAgainstAHostWhosePartnerIsAsPlanned() {
        RemainingHosts hosts = remaining(SHOP_ON_BOTH, "shop");

        assertThat(hosts.problems()).isEmpty();
        assertThat(hosts.onlyCopies(GOING)).isEmpty();
    }

    @Test
    void anApplicationThatHasStoppedOnThePartnerMakesTheOtherCopyTheLast() {
        RemainingHosts hosts = remaining(SHOP_ON_BOTH);

        assertThat(hosts.problems())
                .extracting(CheckResult::subject, CheckResult::objectNames)
                .containsExactly(tuple("web-2", List.of("shop")));
        assertThat(hosts.onlyCopies(GOING)).flatMap(CheckResult::objectNames).containsExactly("shop");
    }

    @Test
    void anApplicationThatNeverRanOnAHostIsNotMissedThere() {
        RemainingHosts hosts = remaining(Map.of("shop", Set.of("web-1"), "mail", Set.of("web-9")));

        assertThat(hosts.problems()).isEmpty();
        assertThat(hosts.onlyCopies(GOING)).flatMap(CheckResult::objectNames).containsExactly("shop");
    }

    @ParameterizedTest
    @CsvSource({"web-2, true", "web-1, true", "web-9, false"})
    void aHostIsAskedForWhatRanThereOrOnTheHostThatGoes(String ranOn, boolean isAsked) {
        RemainingHosts hosts = remaining(Map.of("shop", Set.of(ranOn)));

        assertThat(hosts.dependsOn("shop", "web-2", GOING)).isEqualTo(isAsked);
    }

    @Test
    void consentToAStoppedApplicationDoesNotCoverTheSilenceOfItsHost() {
        HostState silent = new HostState("web-2", Optional.of("no route to host"), Set.of(), Optional.empty());
        CheckResult accepted = remaining(SHOP_ON_BOTH).problems().get(0);

        assertThat(new RemainingHosts("web", List.of(silent), SHOP_ON_BOTH).problems())
                .singleElement()
                .matches(now -> !accepted.covers(now));
    }

    private static CheckResult health(String node, CheckStatus status, String... objects) {
        return RemainingHosts.warning(node, "Members were counted.", List.of(objects))
                .with(status);
    }

    private static RemainingHosts reporting(CheckResult health) {
        HostState other = new HostState(health.subject(), Optional.empty(), Set.of("shop"), Optional.of(health));
        return new RemainingHosts("web", List.of(other), SHOP_ON_BOTH);
    }

    @ParameterizedTest
    @CsvSource({"OK, 0", "WARNING, 1", "CRITICAL, 1", "UNKNOWN, 1"})
    void beforeTheDrainAnyBadHealthCounts(CheckStatus status, int problems) {
        RemainingHosts hosts = reporting(health("web-2", status));

        assertThat(hosts.problems()).hasSize(problems);
        assertThat(hosts.health()).containsExactly(health("web-2", status));
    }

    @ParameterizedTest
    @CsvSource({
        "OK, OK, 0",
        "OK, WARNING, 1",
        "WARNING, OK, 0",
        "WARNING, WARNING, 0",
        "WARNING, CRITICAL, 1",
        "WARNING, UNKNOWN, 1",
        "CRITICAL, WARNING, 0",
        "CRITICAL, CRITICAL, 1",
        "UNKNOWN, UNKNOWN, 1"
    })
    void afterTheDrainOnlyWorseHealthCounts(CheckStatus then, CheckStatus now, int problems) {
        RemainingHosts hosts = reporting(health("web-2", now)).afterDrain(List.of(health("web-2", then)), GOING);

        assertThat(hosts.problems()).hasSize(problems);
    }

    @ParameterizedTest
    @CsvSource({"CRITICAL, web-1, 0", "UNKNOWN, web-1, 0", "CRITICAL, web-1 web-9, 1", "CRITICAL, database, 1"})
    void aCriticalOrUnknownResultIsTheDrainsOnlyIfItNamesNothingElse(CheckStatus status, String objects, int problems) {
        RemainingHosts hosts = reporting(health("web-2", status, objects.split(" ")));

        assertThat(hosts.afterDrain(List.of(), GOING).problems()).hasSize(problems);
        assertThat(hosts.afterDrain(hosts.health(), GOING).problems()).hasSize(problems);
    }

    @Test
    void aCutListOfObjectsProvesNothingAndTheCheckIsToldWhatToPrint() {
        List<CheckResult.Item> objects = List.of(new CheckResult.Item("web-1", ""));
        CheckResult cut = new CheckResult(
                "Health",
                "web-2",
                CheckStatus.CRITICAL,
                "Down.",
                objects,
                List.of(),
                null,
                "Look.",
                "",
                true,
                List.of());

        assertThat(reporting(cut).afterDrain(List.of(), GOING).problems())
                .singleElement()
                .extracting(CheckResult::advice)
                .asString()
                .startsWith("Look. ")
                .contains("'object: web-1'");
    }

    @Test
    void aFurtherMissingMemberIsWorse() {
        CheckResult now = health("web-2", CheckStatus.WARNING, "web-1", "web-9");
        CheckResult then = health("web-2", CheckStatus.WARNING, "web-1");

        assertThat(reporting(now).afterDrain(List.of(then), GOING).problems()).containsExactly(now);
    }

    @Test
    void aHostIsComparedOnlyWithItself() {
        RemainingHosts hosts = reporting(health("web-2", CheckStatus.WARNING));
        List<CheckResult> both = List.of(health("web-3", CheckStatus.WARNING), health("web-2", CheckStatus.OK));

        assertThat(hosts.afterDrain(List.of(health("web-3", CheckStatus.OK)), GOING)
                        .problems())
                .isEmpty();
        assertThat(hosts.afterDrain(both, GOING).problems()).hasSize(1);
    }

    @Test
    void theDrainDoesNotExcuseAStoppedApplication() {
        assertThat(remaining(SHOP_ON_BOTH).afterDrain(List.of(), GOING).problems())
                .hasSize(1);
    }

    @Test
    void theDrainDoesNotExcuseSilence() {
        HostState silent = new HostState("web-2", Optional.of("no route to host"), Set.of(), Optional.empty());
        RemainingHosts hosts = new RemainingHosts("web", List.of(silent), Map.of()).afterDrain(List.of(), GOING);

        assertThat(hosts.problems()).flatMap(CheckResult::objectNames).containsExactly(RemainingHosts.SILENT);
        assertThat(hosts.silent()).containsExactly("web-2");
    }

    @Test
    void aHostThatAnswersIsRememberedWithItsApplications() {
        RemainingHosts hosts = remaining(Map.of(), "shop");

        assertThat(hosts.silent()).isEmpty();
        assertThat(hosts.allWell().status()).isEqualTo(CheckStatus.OK);
        assertThat(ApplicationFindings.running(hosts.seenRunning())).isEqualTo(Map.of("shop", Set.of("web-2")));
    }
}
