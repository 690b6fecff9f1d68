package io.quiesce.steps.machines;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.remote.hosts.Identity;
import io.quiesce.remote.hosts.PowerOff;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.SeriesReadings.Readings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the identity, the boot id, the clock and the missing programs of hosts of any stack. */
@Sends(value = "date +%s, uname -n", source = "POSIX; date +%s is GNU coreutils 9.1, date(1)", seen = "9.1")
@Sends(value = "cat /proc/sys/kernel/random/boot_id", source = "Linux man-pages 6.03, random(4)", seen = "6.1")
final class HostProbe {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String WHAT = "a host";

    private static final String PROBES = """
            section name uname -n
            section id printf '%s\\n' "$id"
            section os-id printf '%s\\n' "$(cat /etc/machine-id 2>/dev/null)"
            section boot printf '%s\\n' "$boot"
            section clock date +%s
            lacks() { for name; do command -v "$name" >/dev/null || echo "$name"; done; }
            """;

    /**
     * A host that answered.
     *
     * @param osId its {@code /etc/machine-id}, which a stack may hide with an id of its own; empty if there is none
     * @param skew a lower bound of its clock offset
     * @param lacks programs that it does not have
     * @param mayNotShutDown whether the login lacks the right to shut it down; false if that was not asked
     * @param boot its kernel and init system; empty unless the run reboots it
     */
    record InspectedHost(
            SeenMachine seen,
            String osId,
            Duration skew,
            List<String> lacks,
            boolean mayNotShutDown,
            Optional<Reading<Boot>> boot) {

        Identity identity() {
            NodeMachine machine = seen.machine();
            List<String> ids =
                    Stream.of(machine.id(), osId).filter(id -> !id.isEmpty()).toList();
            return new Identity(machine.node(), machine.name(), ids);
        }
    }

    private HostProbe() {}

    /**
     * @param programs the required programs, by node name
     * @param goingOff the nodes that the run shuts down
     */
    static Map<Target, Reading<InspectedHost>> inspect(
            Run run,
            Collection<Target> targets,
            Map<String, Set<String>> programs,
            Set<String> goingOff,
            Set<String> rebooting,
            Readings readings) {
        return run.nodes(targets).ifAny().ask(target -> {
            Set<String> needed = programs.getOrDefault(target.node(), Set.of());
            String script = script(needed, goingOff.contains(target.node()), rebooting.contains(target.node()));
            return readings.get(
                    List.of(WHAT, target, script), () -> Reading.readable(() -> inspect(run, target, script)));
        });
    }

    private static Reading<InspectedHost> inspect(Run run, Target target, String script) {
        Instant before = run.now();
        return Reading.of(
                run.runner()
                        .runProbe(
                                target,
                                Command.readOnly("look-at-host", script, DEADLINE)
                                        .describedAs("Check the host's identity, clock and programs")),
                exited -> new Reading.Read<>(parse(target.node(), Sections.read(WHAT, exited), before, run.now())));
    }

    static String script(Set<String> programs, boolean goesOff, boolean reboots) {
        String privilege =
                goesOff ? "privilege() {\n" + PowerOff.PRIVILEGE_CHECK + "}\nsection privilege privilege\n" : "";
        String lacks =
                programs.isEmpty() ? "" : "section lacks " + CommandLine.build("lacks", List.copyOf(programs)) + "\n";
        return Sections.PRELUDE
                + ExpectedMachine.READ_ID
                + ExpectedMachine.READ_BOOT_ID
                + PROBES
                + lacks
                + privilege
                + (reboots ? Boot.SECTION : "")
                + Sections.END;
    }

    static InspectedHost parse(String node, Sections sections, Instant before, Instant after) {
        Section clock = sections.get(WHAT, "clock");
        if (!clock.firstLine().matches("[0-9]{1,12}")) {
            throw new UnreadableOutputException(WHAT, clock.text(), "seconds since 1970");
        }
        Instant hostTime = Instant.ofEpochSecond(Long.parseLong(clock.firstLine()));
        String id = sections.get(WHAT, "id").firstLine();
        String name = sections.get(WHAT, "name").firstLine();
        List<String> lacks = sections.all().stream()
                .filter(section -> section.name().equals("lacks"))
                .flatMap(section -> section.lines().stream())
                .toList();
        String bootId = sections.find("boot").map(Section::firstLine).orElse("");
        String osId = sections.find("os-id").map(Section::firstLine).orElse("");
        return new InspectedHost(
                new SeenMachine(new NodeMachine(node, id, name), bootId),
                osId,
                skew(hostTime, before, after),
                lacks,
                sections.find("privilege")
                        .filter(section -> !section.text().isBlank())
                        .isPresent(),
                Boot.of(sections));
    }

    /** Returns a lower bound. The host reports whole seconds, read at some time between request and response. */
    private static Duration skew(Instant hostTime, Instant before, Instant after) {
        Duration late = Duration.between(hostTime.plusSeconds(1), before);
        Duration early = Duration.between(after, hostTime);
        return Collections.max(List.of(late, early, Duration.ZERO));
    }
}
