package io.quiesce.steps.machines;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.SeriesReadings.Readings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Checks that each node has the programs that detached jobs need, a suitable {@code ps} and disk space for job
 * directories. Without this early check, a run would fail halfway.
 */
@Sends(value = "ps axeww -o pid=,ppid=,sid=,stat=,command=", source = "procps 4.0, ps(1)", seen = "4.0")
public final class HostTools {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String WHAT = "the programs of a node";

    /** Defines a shell function that prints each of its arguments that is not a program on the PATH. */
    public static final String MISSING =
            "missing() { for name; do command -v \"$name\" >/dev/null || echo \"$name\"; done; }\n";

    private static final String PROBE = MISSING + """
            section missing missing env setsid ps awk mkdir rm mv cat dd head wc sha256sum sleep
            listed() { ps axeww -o pid=,ppid=,sid=,stat=,command= >/dev/null; }
            section ps listed
            """;

    private static final String TRY_WRITING = """
            room() {
              umask 077; mkdir -p .quiesce && dd if=/dev/zero of=".quiesce/try.$$" bs=4096 count=1 2>&1; rc=$?
              rm -f ".quiesce/try.$$"; return $rc
            }
            section room room
            """;

    private static final String READ_RIGHTS = """
            room() {
              if [ -e .quiesce ]; then [ -d .quiesce ] && [ -w .quiesce ]; else [ -w . ]; fi && return
              echo 'not writable'; return 1
            }
            section room room
            """;

    private HostTools() {}

    /** Returns a finding with a remedy for each unmet requirement. Other probes report the silent nodes. */
    static List<Finding> lacking(Run run, Collection<Target> nodes, Readings readings) {
        List<Finding> findings = new ArrayList<>();
        run.nodes(nodes)
                .ifAny()
                .ask(target -> readings.get(List.of(WHAT, target), () -> probe(target, run.runner(), script())))
                .forEach((target, reading) -> reading.asOptional().ifPresent(findings::addAll));
        return findings;
    }

    /** Checks one node without writing there, so it does not notice a full disk. */
    public static Reading<List<Finding>> lackingReadOnly(Target target, CommandRunner runner) {
        return probe(target, runner, Sections.PRELUDE + PROBE + READ_RIGHTS + Sections.END);
    }

    private static Reading<List<Finding>> probe(Target target, CommandRunner runner, String script) {
        return Reading.readable(() -> Reading.of(
                runner.run(
                        target,
                        Command.readOnly("host-tools", script, DEADLINE)
                                .describedAs("Check the programs and disk space that Quiesce needs")),
                exited -> new Reading.Read<>(lacks(target.node(), Sections.read(WHAT, exited)))));
    }

    static String script() {
        return Sections.PRELUDE + PROBE + TRY_WRITING + Sections.END;
    }

    static List<Finding> lacks(String node, Sections sections) {
        List<Finding> lacks = new ArrayList<>();
        Section missing = sections.get(WHAT, "missing");
        if (!missing.lines().isEmpty()) {
            lacks.add(Finding.blocks(node, HostCode.TOOLS_MISSING, missing.lines()));
        }
        Section ps = sections.get(WHAT, "ps");
        if (!ps.ok() && !missing.lines().contains("ps")) {
            lacks.add(Finding.blocks(node, HostCode.UNSUITABLE_PS));
        }
        Section room = sections.get(WHAT, "room");
        if (!room.ok()) {
            lacks.add(Finding.blocks(node, HostCode.STATE_NOT_WRITABLE, room.lines()));
        }
        return lacks;
    }
}
