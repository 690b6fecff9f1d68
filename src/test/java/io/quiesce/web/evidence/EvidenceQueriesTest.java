package io.quiesce.web.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Sample;
import io.quiesce.support.StoreFixture;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;

class EvidenceQueriesTest extends StoreFixture {

    private final Evidence evidence = new Evidence(jdbc, null, new Decisions(jdbc, clock, audit));

    @Test
    void readsSamplesFlowsAndNotes() {
        transcript.forRun("run").recordSample("flush", new Sample(at(1), 2, 3, "volumes", "[]", "Two are left."));
        transcript.recordFlow("run", "instance", "reboot", "Flow_1");
        transcript.note("run", "Noted.");

        assertThat(evidence.drains("run")).containsExactly("flush");
        assertThat(evidence.drainTimes("run")).isEqualTo(Map.of("flush", at(1)));
        assertThat(evidence.drain("run", "flush", 5))
                .extracting("left", "total", "unit", "sentence")
                .containsExactly(2L, 3L, "volumes", "Two are left.");
        assertThat(evidence.path("run")).containsExactly(new TakenFlow("instance", "Flow_1", NOW));
        assertThat(evidence.notes("run", 5)).containsExactly(new ListedNote(NOW, "Noted."));
        assertThat(evidence.noteCount("run")).isEqualTo(1);
    }

    @Test
    void readsACommandWithItsOutput() {
        insert("child_run", "parent_id, child_id, planned_id", "parent", "run", "planned");
        insert("work", "id, root_id, instance_id", "work_id", "run", "run");
        insert("command", "root_id, outcome, exit_code, ended_at", "run", "exited", 0, at(2));
        insert("command_output", "command_no, stream, text", 1, "out", "done: Stopped.");

        List<ListedCommand> commands = evidence.commands("run", CommandQuery.ALL, 5, 9, step -> "Stop");
        assertThat(commands).extracting("sent", "ended", "line").containsExactly(tuple(NOW, at(2), "line"));
        assertThat(evidence.commandsInFull("run", 0, 5, step -> "Stop")).isEqualTo(commands);
        assertThat(evidence.count("run", CommandQuery.ALL)).isEqualTo(1);
        assertThat(evidence.grid("run", step -> "Stop"))
                .containsExactly(new CommandTally("node", "step", "Stop", 1, 0, 0, 0));
        assertThat(evidence.output("run", 1, "out")).contains("done: Stopped.");
        assertThat(evidence.input("run", 1)).contains("input");
        assertThat(evidence.inputs("run")).containsExactly(new ExportedInput(DigestUtils.sha256Hex("input"), "input"));
        assertThat(evidence.changesOfChildren("parent", step -> "Stop"))
                .containsExactly(new ChildChange("run", NOW, "node", "Stopped."));
        var scope = new StepCommands.StepScope("run", Set.of("step"), Set.of());
        assertThat(new StepCommands(jdbc, evidence)
                        .find(scope, CommandQuery.ALL, 0, step -> "Stop")
                        .rows())
                .containsExactly(new StepCommands.CommandRow(1, 1, commands.get(0)));
    }

    @Test
    void readsAForcedDecision() {
        createEngineTables();
        insert("child_run", "parent_id, child_id", "parent", "run");
        insert("ACT_HI_PROCINST", "ID_, START_TIME_", "phase", at(-9));
        insert("ACT_HI_TASKINST", "ID_, PROC_INST_ID_, TASK_DEF_KEY_", "task", "phase", "Task_Ask");
        transcript.forRun("run").recordSample("flush", new Sample(at(-1), 2, 3, "volumes", "[]", ""));
        transcript.recordDecision("run", "task", "Task_Ask", "olga", "force", "late", "{}");
        jdbc.sql("update decision set force_request = '{}', confirm_task_id = 'task', confirmed_by = 'bob'")
                .update();

        var decision = new ListedDecision(1, NOW, "Task_Ask", "Ask", "olga", "force", "force", "late");
        assertThat(evidence.decisions("run", 5, task -> "Ask")).containsExactly(decision);
        assertThat(evidence.decisionsOfChildren("parent", 5, task -> "Ask"))
                .containsExactly(new ChildDecision("run", decision));
        assertThat(evidence.decisionCount("run")).isEqualTo(1);
        assertThat(evidence.formValues("run", 1)).isPresent();
        assertThat(evidence.leftOut("run"))
                .containsExactly(new LeftOut("phase", "Task_Ask", LeftOut.Treatment.forced, "2 volumes", "bob"));
    }
}
