package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.cluster.GabPorts;
import io.quiesce.stacks.vxvm.cluster.StartState;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the {@link StartState} of a node. Unlike {@link MemberProbe}, it expects that no cluster has formed. */
@Sends(value = "haclus -list, -value ReadOnly", source = "Veritas InfoScale 7, haclus(1M)")
public final class StartProbe {

    private static final String WHAT = "the probe of the cluster's start";
    private static final Pattern SEED = Pattern.compile("^[^#]*gabconfig\\b[^#]*?\\s-[a-z]*?(?:x|n\\s*(\\d{1,4}))");
    private static final Pattern SETTING = Pattern.compile("\\s*((?:LLT|GAB|VXFEN)_(?:START|STOP))=[\"']?([01])\\b.*");

    private final Probes probes;

    public StartProbe(CommandRunner runner) {

        this.probes = new Probes(runner)
                .add("hostname", "uname -n")
                .add("ports", "gabconfig -a")
                .add("gabtab", "cat /etc/gabtab")
                .add("drivers", "cat /etc/sysconfig/llt /etc/sysconfig/gab /etc/sysconfig/vxfen")
                .addSideProbe("summary", "hastatus -sum")
                .addSideProbe("readonly", "haclus -value ReadOnly")
                .addSideProbe("clusters", "haclus -list");
    }

    /** @throws io.quiesce.core.command.UnreadableOutputException if an answer has a form that is not known */
    public Reading<StartState> read(Target target) {
        return Reading.of(probes.send(target, "cluster-start", "Check GAB, I/O fencing and VCS"), exited -> {
            Sections sections = Sections.read(WHAT, exited);
            return Probes.readUnless(
                    probes.failures(sections, Set.of(), Set.of("hostname")), exited, () -> read(sections, exited));
        });
    }

    private Reading<StartState> read(Sections sections, Exited exited) {
        SectionReader reader = new SectionReader(probes, sections, WHAT);
        Section gab = reader.part("ports");
        Section gabtab = reader.part("gabtab");
        // gabconfig fails until its driver is loaded
        GabPorts ports = gab.ok() ? GabPorts.read(gab.lines()) : GabPorts.NONE;
        Map<String, String> drivers = settings(reader.part("drivers").lines());
        String engine = engine(reader.part("summary"), reader.part("hostname"));
        boolean runs = engine.equals("RUNNING");
        boolean isWritable =
                runs && reader.parse("readonly", lines -> lines.contains("0")).orElse(false);
        List<String> clusters =
                runs ? reader.parse("clusters", StartProbe::clusters).orElse(List.of()) : List.of();
        return reader.result(
                exited,
                () -> new StartState(
                        !gab.notInstalled(),
                        ports,
                        seedsWith(gabtab.lines()),
                        "1".equals(drivers.get("VXFEN_START")),
                        drivers.entrySet().stream()
                                .filter(setting -> setting.getValue().equals("0"))
                                .filter(setting -> !setting.getKey().startsWith("VXFEN")
                                        || ports.members().containsKey("b"))
                                .map(Object::toString)
                                .toList(),
                        engine,
                        isWritable,
                        clusters,
                        gabtab.ok() || gab.notInstalled() ? "" : probes.failureOf(sections, gabtab)));
    }

    /** With {@code -x}, GAB seeds on one node alone. */
    static OptionalInt seedsWith(List<String> gabtab) {
        return gabtab.stream()
                .flatMap(line -> SEED.matcher(line).results())
                .mapToInt(option -> option.group(1) == null ? 1 : Integer.parseInt(option.group(1)))
                .min();
    }

    private static Map<String, String> settings(List<String> lines) {
        Map<String, String> values = new TreeMap<>();
        lines.stream()
                .map(SETTING::matcher)
                .filter(Matcher::matches)
                .forEach(setting -> values.put(setting.group(1), setting.group(2)));
        return values;
    }

    private static String engine(Section summary, Section hostname) {
        if (!summary.ok()) {
            return summary.notInstalled() ? "" : StartState.NO_ENGINE;
        }
        Map<String, String> states = SystemSummary.read(summary.lines()).states();
        String name = MemberAnswers.hostName(hostname.lines());
        return states.getOrDefault(name, states.getOrDefault(VeritasNames.withoutDomain(name), "unknown"));
    }

    /** A banner has blanks in its lines, and the name of a cluster has none. */
    private static List<String> clusters(List<String> lines) {
        return lines.stream()
                .map(line -> line.replace("*", "").strip())
                .filter(line -> line.matches("[\\w.-]+"))
                .toList();
    }
}
