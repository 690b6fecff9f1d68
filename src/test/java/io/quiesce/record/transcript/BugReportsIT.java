package io.quiesce.record.transcript;

import static io.quiesce.record.transcript.TestRows.notes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.BugReports.BugReportSummary;
import io.quiesce.record.transcript.SentCommands.Sent;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Each report is stored once with its run. The run's commands can be read back for a report. */
@InEngine
@Tag(Part.STORIES)
class BugReportsIT {

    private static final Instant BEGUN = Instant.parse("2026-03-01T10:00:00.123Z");
    private static final BugReportText AS_IT_IS =
            new BugReportText("m1 is ill", "# m1 is ill\n", Map.of("logs/m1/a.log", "m1\0said\n"));
    private static final BugReportText MASKED =
            new BugReportText("node-1 is ill", "# node-1 is ill\n", Map.of("logs/node-1/a.log", "node-1 said\n"));

    @Autowired
    BugReports reports;

    @Autowired
    SentCommands sent;

    @Autowired
    Transcript transcript;

    @Autowired
    JdbcClient jdbc;

    private final String run = UUID.randomUUID().toString();

    private void keep(Instant begun) {
        reports.save(run, begun, AS_IT_IS, MASKED, number -> "report " + number);
    }

    @Test
    void bothFormsOfAReportAreKept() {
        keep(BEGUN);

        assertThat(reports.find(run, 1, false))
                .contains(new BugReportText("m1 is ill", "# m1 is ill\n", Map.of("logs/m1/a.log", "m1\uFFFDsaid\n")));
        assertThat(reports.find(run, 1, true)).contains(MASKED);
        assertThat(reports.find(run, 2, true)).isEmpty();
        assertThat(reports.find("another run", 1, true)).isEmpty();
    }

    @Test
    void reportsAreNumberedAndTheNewestComesFirst() {
        keep(BEGUN);
        keep(BEGUN.plusSeconds(60));

        assertThat(reports.findByRun(run)).extracting(BugReportSummary::number).containsExactly(2, 1);
        assertThat(notes(jdbc, run)).containsExactly("report 1", "report 2");
    }

    @Test
    void aStepThatIsRepeatedAfterACrashReportsOnce() {
        keep(BEGUN);
        keep(BEGUN);

        assertThat(reports.findByRun(run)).hasSize(1);
        assertThat(notes(jdbc, run)).hasSize(1);
    }

    @Test
    void theLastCommandsAndAllActsOfAStepCanBeReadBack() {
        ScriptedCommandRunner nodes = new ScriptedCommandRunner()
                .when("look")
                .exits(3, "out\n", "err\n")
                .when("start")
                .isNotStarted(Reason.UNREACHABLE);
        for (String work : List.of("w1", "w2")) {
            TranscribingRunner runner =
                    transcript.runner(nodes, new Origin(run, work, "Task_Step", "olga"), () -> true);
            runner.run(new Target("ovs", "m1"), Command.readOnly("look", "look", Duration.ofSeconds(5)));
            runner.run(new Target("ovs", "m2"), Command.change("start", "start", Duration.ofSeconds(5)));
        }

        List<Sent> last = sent.findInLastWork(run, "Task_Step", List.of("m1", "m2"), 10);
        assertThat(last).extracting(Sent::line).containsExactly("start", "look");
        assertThat(last)
                .extracting(Sent::ended)
                .satisfiesExactly(
                        started -> assertThat(started).startsWith("not started, UNREACHABLE"),
                        looked -> assertThat(looked).isEqualTo("exit code 3"));
        assertThat(last.get(1).printed()).isEqualTo("out\nerr");
        assertThat(sent.findInLastWork(run, "Task_Step", List.of("m1"), 10)).hasSize(1);
        assertThat(sent.findInLastWork(run, "Task_Another", List.of("m1"), 10)).isEmpty();
        assertThat(sent.findChanges(run, "Task_Step", List.of("m1", "m2"), 10))
                .extracting(Sent::line)
                .containsExactly("start", "start");
        assertThat(sent.findChanges(run, "Task_Step", List.of(), 10)).isEmpty();
    }
}
