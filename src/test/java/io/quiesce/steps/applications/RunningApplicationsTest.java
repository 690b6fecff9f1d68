package io.quiesce.steps.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.steps.machines.ApprovedRun;
import io.quiesce.steps.support.ApplicationCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningApplicationsTest {

    private final ApprovedRun run = new ApprovedRun();

    private List<Finding> findings(String... nodes) {
        return RunningApplications.findings(RunsInMemory.bare(run.hosts), run.scope(), List.of(nodes));
    }

    @Test
    void saysWhereEachApplicationRunsOrThatItRunsNowhere() {
        run.hosts.when(".* running").exits(3, "", "").when("p2", "web running").prints("");

        assertThat(findings("p1", "p2"))
                .containsExactly(
                        Finding.informs("db", ApplicationCode.RUNS_NOWHERE, "db", List.of("p1", "p2")),
                        Finding.informs("web", ApplicationCode.RUNS, "web", List.of("p2")));
    }

    @Test
    void aRunningLineThatCannotRunNeedsConsentAndDoesNotReadAsNowhere() {
        run.hosts.when(".* running").exits(1, "", "").when("p1", "db running").exits(127, "", "db: not found");

        List<Finding> findings = findings("p1", "p2");

        assertThat(findings)
                .filteredOn(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.subject()).isEqualTo("p1");
                    assertThat(finding.code()).isEqualTo(ApplicationCode.STATE_UNKNOWN.id());
                    assertThat(finding.values().get("application")).containsExactly("db");
                    assertThat(finding.values().get("reason"))
                            .singleElement()
                            .asString()
                            .contains("db: not found");
                });
        assertThat(findings)
                .filteredOn(finding -> finding.subject().equals("db"))
                .containsExactly(Finding.informs("db", ApplicationCode.NOT_SEEN_RUNNING, "db", "p2"));
    }

    @Test
    void asksNothingIfNoStepHaltsOrStartsApplications() {
        assertThat(findings()).isEmpty();
        assertThat(run.hosts.asked()).isEmpty();
    }
}
