package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.support.Part;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The launch compares the machine in a real shell. */
@Tag(Part.STORIES)
final class ExpectedMachineOverSshIT extends OneSshNode {

    private ExpectedMachine real;

    @BeforeEach
    void readTheMachine() {
        String probe = ExpectedMachine.READ_ID + ExpectedMachine.READ_BOOT_ID
                + "printf '%s\\n' \"$id\" \"$(uname -n)\" \"$boot\"";
        List<String> lines = ((Exited) runner.run(NODE, Command.readOnly("who", probe, PATIENCE)))
                .out()
                .lines();
        real = new ExpectedMachine(lines.get(0), lines.get(1), lines.get(2));
    }

    private CommandResult launchOn(ExpectedMachine machine) {
        return runner.run(NODE, Command.change("job", "touch started", PATIENCE).onlyOn(machine));
    }

    @Test
    void anotherIdNameOrBootLeavesNoTraceOnTheNode() {
        List<ExpectedMachine> others = List.of(
                new ExpectedMachine("it's *", real.name(), real.bootId()),
                new ExpectedMachine(real.id(), real.name().substring(1), real.bootId()),
                new ExpectedMachine(real.id(), "*", real.bootId()),
                new ExpectedMachine(real.id(), real.name(), "$(touch started)"));

        assertThat(others)
                .map(this::launchOn)
                .allSatisfy(result -> assertThat(result)
                        .isInstanceOfSatisfying(
                                NotStarted.class,
                                unsent -> assertThat(unsent.reason()).isEqualTo(Reason.WRONG_MACHINE)));

        assertThat(server.home.resolve("started")).doesNotExist();
        assertThat(server.home.resolve(Command.JOB_FOLDER)).doesNotExist();
    }

    @Test
    void theRightMachineRunsTheChange() {
        assertThat(launchOn(real)).isInstanceOf(Exited.class);
        assertThat(server.home.resolve("started")).exists();
    }
}
