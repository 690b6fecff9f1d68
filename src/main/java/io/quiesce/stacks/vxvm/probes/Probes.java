package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.RecordTable;
import io.quiesce.stacks.vxvm.VeritasPath;
import io.quiesce.stacks.vxvm.vcs.ResourceTables;
import io.quiesce.stacks.vxvm.vcs.SystemLimits;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Builds one shell script from many probes. Each has a timeout, because vxconfigd can hang during a reconfiguration.
 * The first timeout of a main probe ends the script, so that hung programs do not use up the overall deadline.
 *
 * <p>Not thread-safe while it is being built.
 */
@Sends(value = "timeout -s KILL", source = "coreutils 9.1, timeout(1)", seen = "9.1")
final class Probes {

    private static final int NOT_EXECUTABLE = 126;

    /**
     * The exit code of VxVM programs when no matching record exists, for example in a disk group without volumes. A
     * missing disk group gives the same code. vxintro(1M) lists the codes.
     */
    static final int NO_RECORD = 11;

    /** An SSH login lacks the Veritas directories on its PATH. Serviceguard's is added to detect that product. */
    private static final String BEGIN =
            "PATH=\"$PATH:" + VeritasPath.DIRECTORIES + ":/usr/local/cmcluster/bin\"; export PATH\n" + """
            set -f
            ask() {
              part=$1; shift
              section "$part" timeout -s KILL "$limit" "$@"
              [ "$rc" != 137 ] || { printf '@end 0\\n'; exit 0; }
            }
            """;

    /**
     * The inner shell collects the output, so that a program which hangs in the kernel and survives KILL holds none of
     * our pipes. A loop does not repeat a probe that has timed out.
     */
    private static final String SIDE_ASK = """
            hung=
            side_ask() {
              part=$1; shift
              case $hung in *"<$part>"*) out=; rc=137; printf '@%s 137\\n' "$part"; return ;; esac
              section "$part" timeout -s KILL "$limit" sh -c 'o=$("$@" 2>&1); c=$?; printf %s "$o"; exit $c' sh "$@"
              [ "$rc" != 137 ] || hung="$hung<$part>"
            }
            """;

    /** The section of lsof, which has a timeout of its own. */
    private static final String LSOF = "files";

    /** The deadline of a script allows at most this many probe timeouts for all its main probes together. */
    private static final int MAX_MAIN_TIMEOUTS = 4;

    /** Loops over the groups that {@code DiskGroup.readableNames} returns, using the preceding {@code vxdg list}. */
    private static final String EACH_GROUP = """
            for g in $(printf '%s\\n' "$out" | awk '$2 ~ /^enabled,/ && $2 ~ /,shared(,|$)/ {print $1}'); do
              section group printf '%s\\n' "$g"
            """;

    private final StringBuilder script = new StringBuilder();
    private final Map<String, String> programs = new LinkedHashMap<>();
    private final Set<String> sideParts = new HashSet<>();
    private final CommandRunner runner;
    private final ProbeTimeouts timeouts;

    Probes(CommandRunner runner) {
        this.runner = runner;
        this.timeouts = runner.probeTimeouts();
        limit(timeouts.timeout());
    }

    private Probes limit(Duration timeout) {
        return shell("limit=" + timeout.toSeconds() + "\n");
    }

    /** Adds a probe. {@code program} is not quoted, so it may use shell variables such as {@code "$g"}. */
    Probes add(String part, String program) {
        programs.put(part, program);
        script.append("ask ").append(part).append(' ').append(program).append('\n');
        return this;
    }

    /** Adds a probe that not every decision needs. If it times out, its section has failed and the script goes on. */
    Probes addSideProbe(String part, String program) {
        sideParts.add(part);
        return shell("side_").add(part, program);
    }

    /** Adds lsof for the paths in {@code "$@"}. With {@code -S 2}, a dead NFS mount delays it by 2 seconds, not 15. */
    Probes lsof() {
        return limit(timeouts.lsofTimeout())
                .addSideProbe(LSOF, "lsof -w -S 2 -F pcLn -- \"$@\"")
                .limit(timeouts.timeout());
    }

    /** Adds the VCS probes. All but the first run only if VCS answers. */
    Probes vcs() {
        return add("summary", "hastatus -sum")
                .shell("if [ \"$rc\" = 0 ]; then\n")
                .add("states", VcsAnswers.STATES)
                .add("attributes", VcsAnswers.GROUPS)
                .shell(VcsAnswers.IF_PREREQUISITES)
                .add("limits", SystemLimits.QUERY)
                .shell("fi\n")
                .add("resources", VcsAnswers.RESOURCES)
                .shell(ResourceStorage.IF_NEEDED)
                .addSideProbe("imported", "vxdg list")
                .add("mounted", "cat " + MountTable.FILE)
                .shell("fi\n")
                .add("dependencies", "hagrp -dep")
                .add("links", ResourceTables.LINKS)
                .add("types", ResourceTables.TYPES)
                .addSideProbe("engine", VcsAnswers.ENGINE)
                .shell("fi\n");
    }

    /** Appends shell code verbatim. */
    Probes shell(String text) {
        script.append(text);
        return this;
    }

    /** Lists the disk groups and opens a loop over the shared ones; {@link #endEach} closes the loop. */
    Probes eachGroup() {
        return add("dgs", "vxdg list").shell(EACH_GROUP);
    }

    Probes endEach() {
        return shell("done\n");
    }

    /** Sends the script as one read-only command. */
    CommandResult send(Target target, String label, String name) {
        String line = Sections.PRELUDE + BEGIN + (sideParts.isEmpty() ? "" : SIDE_ASK) + script + Sections.END;
        return ProbeTimeouts.withSetting(
                runner.run(target, Command.readOnly(label, line, deadline()).describedAs(name)));
    }

    /** Leaves room for each side probe to time out once. */
    private Duration deadline() {
        Duration ofMainProbes = timeouts.timeout().multipliedBy(Math.min(programs.size() + 1, MAX_MAIN_TIMEOUTS));
        return sideParts.stream().map(this::timeoutOf).reduce(ofMainProbes, Duration::plus);
    }

    private Duration timeoutOf(String part) {
        return part.equals(LSOF) ? timeouts.lsofTimeout() : timeouts.timeout();
    }

    /**
     * Describes each main probe that timed out, and each probe that was required and failed.
     *
     * @param mustRun the sections whose program must have run, with any exit code
     * @param mustSucceed the sections whose program must have exited with 0
     */
    List<String> failures(Sections sections, Set<String> mustRun, Set<String> mustSucceed) {
        return sections.all().stream()
                .filter(section -> (section.killed() && !sideParts.contains(section.name()))
                        || (isAbsent(section) && mustRun.contains(section.name()))
                        || (!section.ok() && mustSucceed.contains(section.name())))
                .map(section -> failureOf(sections, section))
                .distinct()
                .toList();
    }

    String failureOf(Sections sections, Section failed) {
        String group = sections.all().stream()
                .takeWhile(section -> section != failed)
                .filter(section -> section.name().equals("group"))
                .map(Section::firstLine)
                .reduce("", (earlier, later) -> later);
        String program =
                "'" + programs.getOrDefault(failed.name(), failed.name()).replace("\"$g\"", group) + "'";
        if (failed.killed()) {
            String setting = failed.name().equals(LSOF) ? ProbeTimeouts.LSOF_SETTING : ProbeTimeouts.SETTING;
            return "%s did not answer within %d s%s"
                    .formatted(program, timeoutOf(failed.name()).toSeconds(), ProbeTimeouts.hint(setting));
        }
        return program
                + (isAbsent(failed) ? " cannot be run: " : " ended with " + failed.code() + ": ")
                + failed.text();
    }

    private static boolean isAbsent(Section section) {
        return section.notInstalled() || section.code() == NOT_EXECUTABLE;
    }

    /** Runs the parser only if there is no failure. */
    static <T> Reading<T> readUnless(List<String> failures, Exited exited, Supplier<Reading<T>> parser) {
        return failures.isEmpty() ? parser.get() : new Reading.NotRead<>(String.join("; ", failures), exited);
    }

    /** Returns the only section with this name. A duplicate means corrupt output, and the first copy may be empty. */
    static Section only(Sections sections, String what, String part) {
        List<Section> found = sections.every(part);
        if (found.size() != 1) {
            throw new UnreadableOutputException(what, found.toString(), "one part '" + part + "'");
        }
        return found.get(0);
    }

    /**
     * Replaces the failed volume listing of each empty disk group with an empty list. A group counts as empty if the
     * exit code is {@link #NO_RECORD} and the record table confirms it.
     */
    static Sections withEmptyGroups(Sections sections) {
        List<Section> all = new ArrayList<>();
        String group = "";
        List<String> records = List.of();
        for (Section section : sections.all()) {
            group = section.name().equals("group") ? section.firstLine() : group;
            if (section.name().equals("records")) {
                records = section.ok() ? section.lines() : List.of();
            }
            boolean empty = section.name().equals("volumes")
                    && section.code() == NO_RECORD
                    && RecordTable.read(group, records).saysNoVolumes();
            all.add(empty ? new Section("volumes", 0, List.of()) : section);
        }
        return new Sections(all);
    }

    /**
     * Splits the sections by shared disk group.
     *
     * @param expected the readable groups according to {@code vxdg list}
     * @throws UnreadableOutputException if the script looped over different groups
     */
    static List<DiskGroupSections> groups(Sections sections, List<String> expected) {
        List<DiskGroupSections> groups = split(sections);
        List<String> names = groups.stream().map(DiskGroupSections::name).toList();
        if (!names.equals(expected)) {
            throw new UnreadableOutputException("vxdg list", names.toString(), "the shared disk groups " + expected);
        }
        return groups;
    }

    /** Returns the groups that the script visited even if their list is unreadable, so that their faults show too. */
    static List<DiskGroupSections> groups(Sections sections, Optional<List<DiskGroup>> listed, SectionReader reader) {
        return listed.flatMap(all -> reader.attempt(() -> groups(sections, DiskGroup.readableNames(all))))
                .orElseGet(() -> split(sections));
    }

    private static List<DiskGroupSections> split(Sections sections) {
        List<DiskGroupSections> groups = new ArrayList<>();
        for (Section section : sections.all()) {
            if (section.name().equals("group")) {
                groups.add(new DiskGroupSections(section.firstLine(), new ArrayList<>()));
            } else if (!groups.isEmpty()) {
                groups.getLast().parts().add(section);
            }
        }
        return groups;
    }
}
