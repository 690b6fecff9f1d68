package io.quiesce.run.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.facts.StepKind;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.Permit;
import io.quiesce.run.plan.PlannedLine;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.plan.RowStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowMatchTest {

    private static final CommandSpec INPUTS = CommandSpec.of("actByCommand", Map.of("nodes", "all", "command", "stop"));
    private static final Command STOP =
            Command.change("command", "stop", Duration.ofSeconds(1)).fromUser();
    private static final Command REBOOT = Command.change("reboot", "reboot", Duration.ofSeconds(1));

    /** The row is for n1 and n2, and its line only for n1. */
    private static DrawnRow row(StepKind kind, boolean sendsOwnCommands) {
        Permit permit =
                new Permit(INPUTS, Map.of(), List.of(PlannedLine.withoutGaps(List.of("n1"), "stop")), sendsOwnCommands);
        DrawnRow.Details details =
                new DrawnRow.Details(List.of(), DrawnRow.Part.COMMAND, kind, List.of(), "", "", null, null);
        return new DrawnRow(
                "x/Task_Stop",
                "Stop",
                List.of("n1", "n2"),
                "all",
                "stop",
                "",
                false,
                "",
                details,
                DrawnRow.Review.NONE,
                permit);
    }

    @Test
    void aRowThatWasRemovedOrBypassedOrHasNoPermitAdmitsNothing() {
        DrawnRow row = row(StepKind.change, false);
        DrawnRow withoutPermit =
                new DrawnRow(row.element(), "", row.nodes(), "", "", "", false, "", row.details(), row.review(), null);
        List<DrawnRow> plan = List.of(row.marked(RowMark.REMOVED, ""), row.with(RowStatus.NOT_RUN), withoutPermit, row);

        assertThat(RowMatch.rowsOfStep(plan, "Task_Stop", INPUTS)).containsExactly(row);
        assertThat(RowMatch.permits(withoutPermit, "n1", STOP)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"change, n1, true", "change, n2, false", "read, n1, false", "check, n1, false", "wait, n1, false"})
    void aLineIsPermittedOnlyAsAChangeAndOnItsOwnNodes(StepKind kind, String node, boolean permitted) {
        assertThat(RowMatch.permits(row(kind, false), node, STOP)).isEqualTo(permitted);
    }

    @Test
    void quiescesOwnCommandsNeedTheirPermitAndANodeOfTheRow() {
        DrawnRow reboots = row(StepKind.change, true);

        assertThat(RowMatch.permits(reboots, "n2", REBOOT)).isTrue();
        assertThat(RowMatch.permits(reboots, "n3", REBOOT)).isFalse();
        assertThat(RowMatch.permits(reboots, "n2", REBOOT.fromUser())).isFalse();
        assertThat(RowMatch.permits(row(StepKind.change, false), "n2", REBOOT)).isFalse();
    }

    @Test
    void theGapEachTakesOnlyTheNameOfTheNode() {
        PlannedLine line = new PlannedLine(List.of("n1", "n2"), List.of("drain ", ""), List.of("each"));

        assertThat(RowMatch.matches(line, "n1", "drain 'n1'")).isTrue();
        assertThat(RowMatch.matches(line, "n1", "drain 'n2'")).isFalse();
    }
}
