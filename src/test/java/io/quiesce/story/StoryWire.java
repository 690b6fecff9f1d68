package io.quiesce.story;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.SeenNodes;
import org.springframework.context.annotation.Primary;

/** Replaces SSH and the BMCs of the shared engine with the hosts of the current story. */
@Primary
public final class StoryWire implements CommandRunner {

    private final SeenNodes seen;
    private volatile CommandRunner hosts = new ScriptedCommandRunner();

    StoryWire(SeenNodes seen) {
        this.seen = seen;
    }

    public void connect(CommandRunner cluster) {
        hosts = cluster;
    }

    @Override
    public CommandResult run(Target target, Command command) {
        if (command.name().isBlank()) {
            throw new AssertionError(command + " has no name for the record; use describedAs");
        }
        return (command.kind() == Command.Kind.POWER ? hosts : seen.watching(hosts)).run(target, command);
    }

    @Override
    public void forget(Target target, String id) {
        hosts.forget(target, id);
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        return hosts.stop(target, idPrefix);
    }
}
