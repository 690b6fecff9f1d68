package io.quiesce.core.facts;

import static io.quiesce.core.facts.CheckStatus.WARNING;
import static io.quiesce.core.facts.FindingSeverity.BLOCKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedCheckTest {

    private static CheckDefinition order(String command, boolean unknownWarns, FindingSeverity worst) {
        return new CheckDefinition("all", true, command, Duration.ofMinutes(1), unknownWarns, worst);
    }

    /** @param objects names separated by spaces; a last name "…" stands for a list that is cut */
    private static RecordedCheck check(CheckDefinition order, String node, CheckStatus status, String objects) {
        List<Item> items = Stream.of(objects.split("[ …]+"))
                .filter(name -> !name.isEmpty())
                .map(name -> new Item(name, objects))
                .toList();
        CheckResult result = new CheckResult(
                "Disks",
                node,
                status,
                "Seen: " + objects,
                items,
                List.of(),
                null,
                null,
                "",
                objects.endsWith("…"),
                List.of());
        return new RecordedCheck("id", "Disks", order, order.command(), Instant.EPOCH, List.of(result));
    }

    @ParameterizedTest
    @CsvSource({
        "WARNING,  false, BLOCKS,        NEEDS_CONSENT",
        "CRITICAL, true,  BLOCKS,        BLOCKS",
        "UNKNOWN,  false, BLOCKS,        BLOCKS",
        "UNKNOWN,  true,  BLOCKS,        NEEDS_CONSENT",
        "CRITICAL, false, NEEDS_CONSENT, NEEDS_CONSENT",
        "UNKNOWN,  false, INFORMS,       INFORMS",
        "WARNING,  false, INFORMS,       INFORMS"
    })
    void aResultBecomesAFinding(CheckStatus status, boolean warns, FindingSeverity worst, FindingSeverity severity) {
        assertThat(check(order("disks", warns, worst), "n1", status, "a b").findings())
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(severity);
                    assertThat(finding.code()).isEqualToIgnoringCase("check." + status);
                    assertThat(finding.values()).containsEntry("objects", List.of("a", "b"));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "BLOCKS,        WARNING,  a b, BLOCKS,        OK,       '',  true",
        "BLOCKS,        WARNING,  a b, BLOCKS,        WARNING,  b,   true",
        "BLOCKS,        WARNING,  '',  BLOCKS,        WARNING,  '',  true",
        "BLOCKS,        WARNING,  a b, BLOCKS,        WARNING,  b c, false",
        "BLOCKS,        WARNING,  '',  BLOCKS,        WARNING,  a,   false",
        "BLOCKS,        WARNING,  a,   BLOCKS,        WARNING,  '',  false",
        "BLOCKS,        WARNING,  a …, BLOCKS,        WARNING,  a …, false",
        "BLOCKS,        WARNING,  a …, BLOCKS,        WARNING,  a,   true",
        "BLOCKS,        OK,       '',  BLOCKS,        WARNING,  '',  false",
        "BLOCKS,        WARNING,  a,   BLOCKS,        CRITICAL, a,   false",
        "NEEDS_CONSENT, WARNING,  a,   NEEDS_CONSENT, CRITICAL, a,   false",
        "NEEDS_CONSENT, CRITICAL, a,   NEEDS_CONSENT, CRITICAL, a,   true",
        "NEEDS_CONSENT, CRITICAL, a,   BLOCKS,        WARNING,  a,   true",
        "NEEDS_CONSENT, CRITICAL, a,   BLOCKS,        CRITICAL, a,   false",
        "NEEDS_CONSENT, CRITICAL, '',  NEEDS_CONSENT, UNKNOWN,  '',  false",
        "NEEDS_CONSENT, UNKNOWN,  '',  NEEDS_CONSENT, WARNING,  '',  false",
        "NEEDS_CONSENT, UNKNOWN,  '',  NEEDS_CONSENT, UNKNOWN,  '',  true",
        "INFORMS,       WARNING,  a,   BLOCKS,        WARNING,  a,   false",
        "BLOCKS,        OK,       '',  INFORMS,       CRITICAL, a,   true"
    })
    void aGatePassesOnlyWhatWasAccepted(
            FindingSeverity worstThen,
            CheckStatus then,
            String objectsThen,
            FindingSeverity worstNow,
            CheckStatus now,
            String objectsNow,
            boolean passes) {
        RecordedCheck approved = check(order("disks", false, worstThen), "n1", then, objectsThen);
        RecordedCheck gate = check(order("disks", false, worstNow), "n1", now, objectsNow);

        assertThat(gate.obstacles(List.of(approved))).isEqualTo(passes ? List.of() : gate.results());
    }

    @ParameterizedTest
    @CsvSource({"fans, n1", "disks, n2"})
    void consentDoesNotExtendToAnotherCheckOrNode(String command, String node) {
        RecordedCheck approved = check(order("disks", false, BLOCKS), "n1", WARNING, "a");

        assertThat(check(order(command, false, BLOCKS), node, WARNING, "a").obstacles(List.of(approved)))
                .hasSize(1);
    }

    @Test
    void anOkResultIsNoFinding() {
        assertThat(check(order("disks", false, BLOCKS), "n1", CheckStatus.OK, "a")
                        .findings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"id, 0", "other, 1"})
    void checksWithoutACommandAreToldApartByTheirIds(String id, int obstacles) {
        RecordedCheck approved = check(CheckDefinition.WITHOUT_COMMAND, "n1", WARNING, "a");
        RecordedCheck now = new RecordedCheck(id, "Disks", approved.order(), "", Instant.EPOCH, approved.results());

        assertThat(now.obstacles(List.of(approved))).hasSize(obstacles);
    }

    @ParameterizedTest
    @CsvSource({"OK, BLOCKS, OK", "CRITICAL, BLOCKS, CRITICAL", "CRITICAL, NEEDS_CONSENT, WARNING"})
    void onlyABlockMakesTheStateCritical(CheckStatus status, FindingSeverity worst, CheckStatus state) {
        assertThat(check(order("disks", false, worst), "n1", status, "")
                        .asState()
                        .results())
                .extracting(CheckResult::status)
                .containsExactly(state);
    }

    @ParameterizedTest
    @CsvSource({"may-stop.sh, true", "stop.sh, false"})
    void aScriptIsKnownByItsWholeFileName(String script, boolean runs) {
        RecordedCheck check = check(order("scripts/web/may-stop.sh n1", false, BLOCKS), "n1", WARNING, "");

        assertThat(check.runsAnyOf(List.of(script))).isEqualTo(runs);
    }
}
