package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Sections;
import io.quiesce.record.mask.Mask;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.Repair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BugReportTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    private static InstalledSoftware installed(Map<String, String> packages) {
        return new InstalledSoftware(Optional.of("Ubuntu 14.04"), Optional.of("3.13.0"), packages, Optional.empty());
    }

    private static BugReport report(String state, String output) {
        InstalledSoftware core = installed(Map.of("openvstorage-core", "2.6.0"));
        InstalledSoftware unread = new InstalledSoftware(
                Optional.empty(), Optional.empty(), Map.of(), Optional.of("no answer from 10.0.0.4"));
        return new BugReport(
                "ovs: services with open issues",
                "The health check found problems.",
                "Written by the run r1 on ovs.",
                List.of(
                        new BugReportHost("m1", "master", "files", "upstart", core),
                        new BugReportHost("m2", "master", "files", "upstart", core),
                        new BugReportHost("e1", "extra", "files", "upstart", unread)),
                List.of(Problem.fault(
                        "m1", ProblemSubject.of("nginx"), state, "running", Repair.start(at("m1"), "nginx"))),
                List.of(new BugReportDecision(NOON, "olga", "accept", "m1 is replaced tomorrow")),
                List.of(new BugReportCommand(NOON, "m1", "service nginx start", "exit code 1", output)),
                Map.of("logs/m1/nginx/error.log", "2026 [emerg] m1 10.0.0.1\n"),
                Map.of("logs/e1", "no answer from 10.0.0.4"));
    }

    private static BugReport empty(String summary) {
        return new BugReport("t", summary, null, List.of(), List.of(), List.of(), List.of(), Map.of(), Map.of());
    }

    private static Problem fault(String where, String subject, String state, String expected) {
        return Problem.fault(where, ProblemSubject.of(subject), state, expected);
    }

    @Test
    void saysAllThatATrackerNeeds() {
        assertThat(report("stopped", "no\n").markdown()).isEqualTo("""
                # ovs: services with open issues

                The health check found problems.

                Written by the run r1 on ovs.

                ## Environment

                | node | role | configuration | init | system | kernel |
                | --- | --- | --- | --- | --- | --- |
                | `m1` | `master` | `files` | `upstart` | `Ubuntu 14.04` | `3.13.0` |
                | `m2` | `master` | `files` | `upstart` | `Ubuntu 14.04` | `3.13.0` |
                | `e1` | `extra` | `files` | `upstart` | `not known` | `not known` |

                ## Versions

                | package | version | nodes |
                | --- | --- | --- |
                | `openvstorage-core` | `2.6.0` | `m1, m2` |

                The packages of these nodes are not known:

                - `e1`: `no answer from 10.0.0.4`

                ## Findings

                | severity | where | what | is | expected |
                | --- | --- | --- | --- | --- |
                | `fault` | `m1` | `nginx` | `stopped` | `running` |

                ## Decisions

                | when | who | decision | why |
                | --- | --- | --- | --- |
                | `2026-03-01 12:00:00 UTC` | `olga` | `accept` | `m1 is replaced tomorrow` |

                ## Commands and outputs

                ### `m1` at 12:00:00: exit code 1

                ```text
                service nginx start
                ```

                ```text
                no
                ```

                ## Attached logs

                - `logs/m1/nginx/error.log`

                Not attached:

                - `no answer from 10.0.0.4`: `logs/e1`

                Open vStorage takes bug reports at <https://github.com/openvstorage/openvstorage/issues>.
                """);
    }

    @Test
    void whatAHostPrintsCannotBreakATableOrABlock() {
        String markdown =
                report("a | b\nc ``d`` <script> @all", "```\n# heading\n````\n").markdown();

        assertThat(markdown)
                .contains("| ```a \\| b c ``d`` <script> @all``` |")
                .contains("`````text\n```\n# heading\n````\n`````");
    }

    @Test
    void secretsAreInNeitherTheReportNorItsLogs() {
        BugReport report = new BugReport(
                "t",
                "s",
                null,
                List.of(),
                List.of(),
                List.of(new BugReportDecision(NOON, "olga", "accept", "the new password: t1ger")),
                List.of(new BugReportCommand(
                        NOON, "m1", "cat ovs.json --password 5ecret", "exit code 0", "\"main_secret\": \"k3y\"")),
                Map.of("logs/m1/workers.log", "amqp://ovs:0pen@m1:5672//"),
                Map.of());

        assertThat(report.markdown() + report.logs()).doesNotContain("k3y", "0pen", "5ecret", "t1ger");
    }

    @Test
    void terminalCodesAreNotPrinted() {
        assertThat(report("x", "\u001B[1mBasics\u001B[0m\u0007\n").markdown()).contains("```text\nBasics\n```");
    }

    @Test
    void escapesMentionsIssueNumbersAndMarkup() {
        assertThat(empty("see #12, @root *now*").markdown())
                .doesNotContain("#12")
                .doesNotContain("@root")
                .contains("\\*now\\*");
    }

    @Test
    void aLongOutputKeepsBothEnds() {
        String markdown = report("x", "begin" + "y".repeat(100_000) + "end").markdown();

        assertThat(markdown).contains("begin", "end\n", "characters left out").hasSizeLessThan(7_000);
    }

    @Test
    void emptySectionsSaySo() {
        assertThat(empty("s").markdown())
                .contains("## Environment\n\nNone.", "## Versions\n\nNone.", "## Findings\n\nNone.")
                .contains("## Decisions\n\nNone.", "## Commands and outputs\n\nNone.", "## Attached logs\n\nNone.")
                .doesNotContain("Not attached");
    }

    @Test
    void fitsIntoAnIssueWhateverTheSizeOfTheCluster() {
        List<BugReportHost> hosts = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        List<BugReportCommand> commands = new ArrayList<>();
        Map<String, String> logs = new TreeMap<>();
        for (int i = 0; i < 1_000; i++) {
            String node = "a-node-with-a-long-name-" + i;
            hosts.add(new BugReportHost(
                    node, "extra", "files", "upstart", installed(Map.of("package-" + i % 60, "2.6." + i))));
            problems.add(
                    Problem.fault(node, ProblemSubject.of("ovs-workers"), "down: " + "x".repeat(2_000), "running"));
            String output = "z".repeat(i < 10 ? 90_000 : 2_000);
            commands.add(new BugReportCommand(NOON, node, "y".repeat(i < 10 ? 9_000 : 500), "exit code 1", output));
            logs.put("logs/" + node + "/upstart/ovs-workers.log", "text");
        }
        BugReport report = new BugReport("t", "s", "o", hosts, problems, List.of(), commands, logs, logs);

        assertThat(report.markdown())
                .contains("… and 960 more.", "characters left out")
                .hasSizeLessThan(65_536);
    }

    @Test
    void aCommandTellsOfAProblemWhereItRanAndWhoseServiceItNames() {
        Set<String> nodes = Set.of("m1", "m2");
        BugReportCommand start = new BugReportCommand(NOON, "m1", "service ovs-workers start", "exit code 1", "");
        BugReportCommand look =
                new BugReportCommand(NOON, "m1", "initctl list", "exit code 0", "ovs-workers stop/waiting");

        Problem workers = fault("m1", "ovs-workers", "stop/waiting", "running");
        assertThat(start.concerns(workers, nodes)).isTrue();
        assertThat(look.concerns(workers, nodes)).isTrue();
        assertThat(look.concerns(fault("m2", "ovs-workers", "stop/waiting", "running"), nodes))
                .as("on another node")
                .isFalse();
        assertThat(look.concerns(fault("m1", "nginx", "stopped", "running"), nodes))
                .as("of another service")
                .isFalse();
        assertThat(look.concerns(fault("m1", "clock", "off by 9 s", "right"), nodes))
                .as("of the node itself")
                .isTrue();
    }

    @Test
    void ofALongOutputOnlyTheLinesNearWhatIsInTroubleAreShown() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            lines.add(i == 10 || i == 29 ? "ovs-workers stop/waiting" : "line " + i);
        }
        String script = Sections.PRELUDE + "section services initctl list\n" + Sections.END;
        BugReportCommand look = new BugReportCommand(NOON, "m1", script, "exit code 0", String.join("\n", lines));

        BugReportCommand about = look.excerptFor(List.of(fault("m1", "ovs-workers", "stop/waiting", "running")));
        assertThat(about.line()).isEqualTo("section services initctl list\n");
        assertThat(about.output())
                .isEqualTo("…\nline 9\novs-workers stop/waiting\nline 11\n…\nline 28\novs-workers stop/waiting");
        assertThat(look.excerptFor(List.of(fault("m1", "clock", "off", "right")))
                        .output())
                .as("everything may tell of the node itself")
                .isEqualTo(look.output());
    }

    @Test
    void aCommandOnAnyNodeMayTellOfAProblemOfTheCluster() {
        BugReportCommand asked =
                new BugReportCommand(NOON, "m2", "arakoon --who-master -config voldrv.ini", "exit code 1", "");

        assertThat(asked.concerns(fault("ovs", "Arakoon voldrv", "without a master", "led"), Set.of("m2")))
                .isTrue();
        assertThat(asked.concerns(fault("ovs", "Arakoon ovsdb", "without a master", "led"), Set.of("m2")))
                .isFalse();
    }

    @Test
    void masksTextsLogsAndTheNamesOfLogs() {
        Mask mask = OpenVStorageNames.reportMask(
                Fixtures.cluster(), Map.of(), new KnownNames(Map.of(), Set.of(), List.of()));
        BugReport masked = report("no route from m1 to 10.0.0.2", "m2 10.0.0.1").masked(mask);

        assertThat(masked.logs()).isEqualTo(Map.of("logs/node-1/nginx/error.log", "2026 [emerg] node-1 192.0.2.3\n"));
        assertThat(masked.missing()).isEqualTo(Map.of("logs/node-4", "no answer from 192.0.2.1"));
        assertThat(masked.markdown())
                .contains(
                        "`node-1` | `nginx`",
                        "no route from node-1 to 192.0.2.2",
                        "node-2 192.0.2.3",
                        "`node-1, node-2`",
                        "- `node-4`: `no answer from 192.0.2.1`",
                        "### `node-1`",
                        "`person-1` | `accept` | `node-1 is replaced tomorrow`")
                .doesNotContainPattern("\\b(m1|m2|e1|olga|r1)\\b")
                .doesNotContain("10.0.0.", "Written by");
    }

    /** Both quote the error messages of hosts. */
    @Test
    void problemsAndReasonsForMissingLogsLoseTheirSecrets() {
        String said = "refused: password=hunter2";
        List<Problem> problems = report(said, "").problems();
        BugReport report =
                new BugReport("t", "s", null, List.of(), problems, List.of(), List.of(), Map.of(), Map.of("log", said));

        assertThat(report.markdown()).contains("refused").doesNotContain("hunter2");
    }
}
