package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import java.nio.file.Path;
import java.util.List;

/**
 * A directory that stands for a node. Commands run in a real shell with simulated programs first on the PATH. Each
 * program prints a text and records its arguments; {@code cat} reads below the directory.
 */
final class SimulatedNode implements CommandRunner {

    private final SimulatedHost host;

    SimulatedNode(Path root) {
        host = new SimulatedHost(root);
    }

    /** Adds a program that prints this text for any arguments. */
    SimulatedNode prints(String program, String text) {
        return ends(program, 0, text);
    }

    SimulatedNode ends(String program, int code, String text) {
        host.file("/answers/" + program, text);
        return script(program, "cat /answers/%s\nexit %d".formatted(program, code));
    }

    /** Adds a program that records its call for {@link #asked} and then runs this shell code. */
    SimulatedNode script(String program, String body) {
        String printCall = "printf '%s' " + program + "; for a; do printf ' <%s>' \"$a\"; done; printf '\\n'";
        String recordCall = "{ " + printCall + "; } >> " + host.root + "/asked\n";
        host.program(program, recordCall + body);
        return this;
    }

    SimulatedNode file(String path, String text) {
        host.file(path, text);
        return this;
    }

    SimulatedNode without(String path) {
        host.without(path);
        return this;
    }

    /** Returns the program calls, with each argument in angle brackets. */
    List<String> asked() {
        return host.read("/asked").lines().toList();
    }

    @Override
    public CommandResult run(Target target, Command command) {
        return host.run(target, command);
    }

    @Override
    public void forget(Target target, String id) {}

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        return host.stop(target, idPrefix);
    }
}
