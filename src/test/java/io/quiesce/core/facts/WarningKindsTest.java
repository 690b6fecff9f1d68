package io.quiesce.core.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WarningKindsTest {

    private static final WarningKinds KINDS =
            new WarningKinds(Set.of("scrub"), Set.of("skew", "* is behind", "scrub"), List.of("clients.py"));

    private static CheckResult result(CheckStatus status, String... objects) {
        List<CheckResult.Item> items =
                Stream.of(objects).map(name -> new CheckResult.Item(name, "")).toList();
        return new CheckResult("Health", "ceph", status, "Not well.", items, List.of(), null, null, "");
    }

    private static CheckResult warning(String... objects) {
        return result(CheckStatus.WARNING, objects);
    }

    private static CheckResult cut(String object) {
        return new CheckResult(
                "Health",
                "ceph",
                CheckStatus.WARNING,
                "Many.",
                warning(object).objects(),
                List.of(),
                null,
                null,
                "",
                true,
                List.of());
    }

    private static RecordedCheck check(CheckResult... results) {
        return new RecordedCheck(
                "id", "Health", CheckDefinition.WITHOUT_COMMAND, "health.py", Instant.EPOCH, List.of(results));
    }

    @Test
    void aWarningThatIsAllToleratedIsOkAndSaysSo() {
        CheckResult result = KINDS.tolerate("health.py", warning("scrub"));

        assertThat(result.status()).isEqualTo(CheckStatus.OK);
        assertThat(result.sentence()).isEqualTo("Not well. Tolerated: scrub.");
    }

    @Test
    void otherObjectsKeepTheWarning() {
        assertThat(KINDS.tolerate(check(warning("scrub", "full", "skew"))).results())
                .containsExactly(warning("full", "skew"));
    }

    @Test
    void aNameExcusesOnlyAWarningThatNamesAllItsCauses() {
        assertThat(List.of(
                        result(CheckStatus.CRITICAL, "scrub"),
                        result(CheckStatus.UNKNOWN, "scrub"),
                        warning(),
                        cut("scrub")))
                .allSatisfy(result ->
                        assertThat(KINDS.tolerate("health.py", result)).isEqualTo(result));
    }

    @Test
    void aCheckOfDataIsNeverTolerated() {
        CheckDefinition drawn = new CheckDefinition(
                "all", false, "scripts/ceph/clients.py {{node}}", Duration.ZERO, false, FindingSeverity.BLOCKS);
        RecordedCheck ofDiagram =
                new RecordedCheck("id", "Clients", drawn, "", Instant.EPOCH, List.of(warning("scrub")));
        RecordedCheck ofStack = new RecordedCheck(
                "id",
                "Clients",
                CheckDefinition.WITHOUT_COMMAND,
                "scripts/ceph/clients.py a",
                Instant.EPOCH,
                List.of(warning("scrub")));

        assertThat(List.of(ofDiagram, ofStack))
                .allSatisfy(check -> assertThat(KINDS.tolerate(check)).isEqualTo(check));
    }

    @Test
    void waitingHelpsIfEachObjectIsPassingOrAccepted() {
        List<RecordedCheck> approved = List.of(check(warning("osd.4")));

        assertThat(KINDS.mayPass(check(warning("skew", "pg-2 is behind")), List.of()))
                .isTrue();
        assertThat(KINDS.mayPass(check(warning("skew", "osd.4")), approved)).isTrue();
        assertThat(KINDS.mayPass(check(warning("skew", "osd.5")), approved)).isFalse();
        assertThat(KINDS.mayPass(check(warning("skew"), warning("osd.5")), approved))
                .isFalse();
        assertThat(KINDS.mayPass(check(warning("osd.4")), approved))
                .as("nothing to wait for")
                .isFalse();
    }

    @Test
    void onlyTheCheckItselfCanSayThatARefusalPasses() {
        CheckResult refusal = result(CheckStatus.CRITICAL, "skew");

        assertThat(KINDS.mayPass(check(refusal.with(CheckHint.TRANSIENT)), List.of()))
                .isTrue();
        assertThat(List.of(refusal, warning(), cut("skew"), warning("skew").with(CheckHint.PERMANENT)))
                .noneMatch(result -> KINDS.mayPass(check(result), List.of()));
    }

    @Test
    void aNameThatASiteToleratesIsNotWaitedFor() {
        assertThat(KINDS.passing()).containsExactly("* is behind", "skew");
        assertThat(KINDS.isPassing("pg-2 is behind, or worse")).isFalse();
    }
}
