package io.quiesce.steps.machines;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.SeenMachine;
import java.time.Duration;
import java.util.List;

/** Reads a node's host name, machine id and boot id. */
@Sends(value = "cat /etc/machine-id, hostname", source = "systemd 252, machine-id(5); hostname(1)", seen = "252")
final class MachineProbe {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String SCRIPT = "uname -n\n" + ExpectedMachine.READ_ID + ExpectedMachine.READ_BOOT_ID
            + "printf '%s\\n' \"$id\" \"$boot\"\n";

    private MachineProbe() {}

    static Reading<SeenMachine> read(Target target, CommandRunner runner) {
        return Reading.of(
                runner.runProbe(
                        target,
                        Command.readOnly("which-machine", SCRIPT, DEADLINE)
                                .describedAs("Check the machine's identity")),
                exited -> {
                    List<String> lines = exited.out().lines();
                    NodeMachine machine = new NodeMachine(target.node(), line(lines, 1), line(lines, 0));
                    return new Reading.Read<>(new SeenMachine(machine, line(lines, 2)));
                });
    }

    private static String line(List<String> lines, int index) {
        return index < lines.size() ? lines.get(index).strip() : "";
    }
}
