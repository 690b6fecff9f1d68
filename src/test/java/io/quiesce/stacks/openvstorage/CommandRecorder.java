package io.quiesce.stacks.openvstorage;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import java.util.List;

/** Records the commands that it passes to another runner. */
public record CommandRecorder(CommandRunner runner, List<Command> sent) implements CommandRunner {

    @Override
    public CommandResult run(Target target, Command command) {
        sent.add(command);
        return runner.run(target, command);
    }

    @Override
    public void forget(Target target, String id) {
        runner.forget(target, id);
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        return runner.stop(target, idPrefix);
    }
}
