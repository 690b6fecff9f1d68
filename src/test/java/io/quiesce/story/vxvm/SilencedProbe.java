package io.quiesce.story.vxvm;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Passes all commands to the hosts, but spoils the answer to one probe of one node. */
final class SilencedProbe implements CommandRunner {

    enum Probe {
        MEMBER("ask nidmap "),
        MEMBERSHIP("ask nodestate vxclustadm -v nodestate\n(?!ask)"),
        GROUPS("limit=\\d+\nask summary "),
        HOLDERS("ask exports "),
        MOUNTS("^cat /proc/self/mountinfo$"),
        APPLICATION("^batch status$");

        private final String line;

        Probe(String line) {
            this.line = "(?s).*" + line + ".*";
        }
    }

    enum Silence {
        UNREACHABLE(answer -> new NotStarted(Reason.UNREACHABLE, "no route to host")),
        TIMEOUT(answer -> new TimedOut(Duration.ofMinutes(2), Output.EMPTY, Output.EMPTY, -1)),
        CONNECTION_LOST(answer -> new ConnectionLost("the connection was reset", Output.EMPTY, Output.EMPTY)),
        SHELL_FAILS(answer -> ScriptedCluster.exits(2, "sh: cannot fork")),
        /** The timeout kills lsof, or else the first program that every decision needs. */
        PROGRAM_HANGS(answer -> edit(
                answer,
                text -> text.replaceFirst(
                        text.contains("@files ") ? "@(files) \\d+" : "@(nodestate|summary) \\d+", "@$1 137"))),
        UNREADABLE(answer -> edit(answer, text -> text.replaceAll("(?m)^\\|.*", "|unheard of")));

        private final UnaryOperator<CommandResult> spoil;

        Silence(UnaryOperator<CommandResult> spoil) {
            this.spoil = spoil;
        }

        private static CommandResult edit(CommandResult answer, UnaryOperator<String> change) {
            return answer instanceof Exited exited
                    ? new Exited(
                            exited.code(), Output.of(change.apply(exited.out().text())), exited.err())
                    : answer;
        }
    }

    private final ScriptedCluster hosts;
    private final String node;
    private final Probe probe;
    private final Silence silence;
    private final BooleanSupplier isDue;
    private volatile int changesBefore = -1;

    SilencedProbe(ScriptedCluster hosts, String node, Probe probe, Silence silence, BooleanSupplier isDue) {
        this.hosts = hosts;
        this.node = node;
        this.probe = probe;
        this.silence = silence;
        this.isDue = isDue;
    }

    /** The changes that the hosts have got since the first spoilt answer. Fails if there was none. */
    List<String> changesSince() {
        if (changesBefore < 0) {
            throw new AssertionError("%s has not got the probe %s".formatted(node, probe));
        }
        return hosts.changes().stream().skip(changesBefore).toList();
    }

    @Override
    public CommandResult run(Target target, Command command) {
        CommandResult answer = hosts.run(target, command);
        if (!target.node().equals(node) || !command.line().matches(probe.line) || !isDue.getAsBoolean()) {
            return answer;
        }
        if (changesBefore < 0) {
            changesBefore = hosts.changes().size();
        }
        return silence.spoil.apply(answer);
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
