package io.quiesce.scenario.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.crash.CrashResults.Line;
import io.quiesce.scenario.crash.CrashScenario.Store;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CrashPageTest {

    private static final String CEPH = "ceph-shutdown";
    private static final String VXVM = "vxvm-rejoin";

    @Test
    void aPartialMatrixKeepsTheRowsOfOtherRunbooksAndOfRandomKills() {
        String before = CrashPage.updated("", killsAtEachStep("old", VXVM, 3));
        before = CrashPage.updated(before, List.of(randomKills("old", List.of())));

        String after = CrashPage.updated(before, killsAtEachStep("new", CEPH, 3));

        assertThat(row(before, CEPH)).endsWith("| not run | no |");
        assertThat(row(after, CEPH)).endsWith("| `new` | yes |");
        assertThat(row(after, VXVM)).endsWith("| `old` | yes |");
        assertThat(after).contains("| Open vStorage and Veritas, one engine on H2 | 300 | 0 | | `old` | yes |");
    }

    @Test
    void aCompleteRowGivesWayOnlyToAnotherCompleteOne() {
        String page = CrashPage.updated("", killsAtEachStep("old", VXVM, 3));

        assertThat(CrashPage.updated(page, killsAtEachStep("new", VXVM, 2))).isEqualTo(page);
        assertThat(row(CrashPage.updated(page, killsAtEachStep("new", VXVM, 3)), VXVM))
                .endsWith("| `new` | yes |");
    }

    @Test
    void aFailureStaysUntilItsTestPasses() {
        String failed = CrashPage.updated("", List.of(randomKills("old", List.of("n: off twice"))));

        assertThat(failed)
                .contains("* Failed: `random 1` in version `old`: n: off twice")
                .doesNotContain("| 300 |");
        assertThat(CrashPage.updated(failed, killsAtEachStep("new", CEPH, 3))).contains("n: off twice");
        assertThat(CrashPage.updated(failed, List.of(randomKills("new", List.of()))))
                .doesNotContain("n: off twice");
    }

    private static List<Line> killsAtEachStep(String version, String runbook, int times) {
        List<String> steps = CrashResults.steps(runbook).stream()
                .map(step -> runbook + "/" + step)
                .toList();
        return Stream.of("before", "during", "after")
                .flatMap(moment -> Stream.generate(() -> line(version, moment, moment, steps.size(), steps, List.of()))
                        .limit(times))
                .toList();
    }

    private static Line randomKills(String version, List<String> faults) {
        return line(version, "random 1", "", 300, List.of(), faults);
    }

    private static Line line(
            String version, String name, String moment, int kills, List<String> killed, List<String> faults) {
        return new Line(version, name, Store.H2, moment, kills, killed, Set.of(), Set.of(), Map.of(), 0, faults);
    }

    private static String row(String page, String runbook) {
        return page.lines()
                .filter(row -> row.startsWith("| `" + runbook + "`"))
                .findFirst()
                .orElseThrow();
    }
}
