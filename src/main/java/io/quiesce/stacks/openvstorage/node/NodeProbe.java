package io.quiesce.stacks.openvstorage.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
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
import io.quiesce.inventory.Role;
import io.quiesce.stacks.openvstorage.node.NodeFacts.Init;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a node's identity, role, services, clock and root disk with one command. */
@Sends(value = "systemctl list-unit-files, is-active, show", source = "systemd 252, systemctl(1)", seen = "252")
@Sends(value = "initctl list", source = "Upstart 1.12, initctl(8)")
@Sends(value = "ovs config get", source = "openvstorage/framework 2.9, scripts/system/ovs")
@Sends(value = "mountpoint", source = "util-linux 2.38, mountpoint(1)", seen = "2.38")
@Sends(value = "date +%s.%N, df -P", source = "coreutils 9.1, date(1) and df(1)", seen = "9.1")
public final class NodeProbe {

    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String WHAT = "the probe of a node";

    /** Units whose names begin as ours do, but which belong to Open vSwitch. */
    private static final Set<String> OPEN_VSWITCH =
            Set.of("ovs-vswitchd", "ovsdb-server", "ovs-ctl", "ovs-record-hostname", "ovs-delete-transient-ports");

    private static final Pattern SERVICE =
            Pattern.compile("([^|\\s]+)\\|([a-z]+(?:[/-][a-z-]+)?)\\|(\\d{0,18})(?:[|\\s].*)?");
    private static final Pattern MAY_BE_SERVICE = Pattern.compile("(ovs|alba|asd)-.*|\\S*\\|.*");
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Pattern INIT = Pattern.compile("init|systemd");
    private static final Pattern NODE_TYPE = Pattern.compile("\"?([A-Z]+)\"?");
    private static final Pattern DATE = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)(?:\\.?%?N?)");
    private static final Pattern UPTIME = Pattern.compile("(\\d{1,12})\\.\\d+ .*");
    private static final Pattern DF =
            Pattern.compile("\\S.*\\s(\\d+)\\s+(\\d+)\\s+(-?\\d+)\\s+(\\d{1,3})%\\s+/(?:\\s.*)?");

    /**
     * Lists the units and their states, with systemd or upstart. It calls systemctl once for all states and once for
     * all process ids. Template units have neither and are skipped.
     */
    private static final String SERVICES = """
            services() {
              if [ "$init" = systemd ]; then
                set -f
                units=$(timeout -s KILL 30 systemctl list-unit-files --full --type=service --no-legend --no-pager) || return
                units=$(printf '%s\\n' "$units" | awk '$1 ~ /^(ovs-|alba-|asd-)/ && $1 !~ /@[.]service$/{print $1}')
                [ -n "$units" ] || return 0
                states=$(timeout -s KILL 30 systemctl is-active $units); [ $? != 137 ] || return 137
                pids=$(timeout -s KILL 30 systemctl show $units -p MainPID -p SubState); [ $? != 137 ] || return 137
                { printf 'u %s\\n' $units; printf 's %s\\n' $states; printf 'p %s\\n' $pids; } | awk '
                  $1 == "u" {u[++n] = $2}
                  $1 == "s" {s[++m] = $2}
                  $1 == "p" && sub(/^MainPID=/, "", $2) {p[++k] = $2}
                  $1 == "p" && sub(/^SubState=/, "", $2) {q++; if ($2 == "auto-restart") later[q] = $2}
                  END {
                    if (m != n || k != n) {print n " units, " m " states, " k " processes"; exit 1}
                    for (i = 1; i <= n; i++) {sub(/[.]service$/, "", u[i]); print u[i] "|" (i in later ? later[i] : s[i]) "|" p[i]}
                  }'
              else
                jobs=$(timeout -s KILL 30 initctl list) || return
                printf '%s\\n' "$jobs" | awk '/^(ovs|alba|asd)-/{i=2; if ($2 ~ /^[(]/) i=3; s=$i; sub(/,$/,"",s); p=""; \
            if ($(i+1)=="process") p=$(i+2); print $1"|"s"|"p}'
              fi
            }
            """;

    private static final String PROBES = """
            section clock date +%s.%N
            section id cat /etc/openvstorage_id
            section os-id cat /etc/machine-id
            section hostname hostname
            init=$(cat /proc/1/comm)
            section init cat /proc/1/comm
            section files cat /opt/OpenvStorage/config/ovs.json
            section store cat /opt/OpenvStorage/config/arakoon_cacc.ini
            if [ "$rc" = 0 ]; then
              section type timeout -s KILL 30 ovs config get "ovs/framework/hosts/$(cat /etc/openvstorage_id)/type"
            fi
            section services services
            section root timeout -s KILL 10 df -P /
            section up cat /proc/uptime
            """;

    /** Lacks the end marker, so that a caller can append more probes. */
    public static final String SCRIPT = Sections.PRELUDE + SERVICES + PROBES;

    private final CommandRunner runner;
    private final Clock clock;

    public NodeProbe(CommandRunner runner, Clock clock) {
        this.runner = runner;
        this.clock = clock;
    }

    /** @throws UnreadableOutputException if the init system, the units or the role cannot be read; it names every unreadable probe */
    public Reading<NodeFacts> read(Target target) {
        String script = runner.probeTimeouts().scaleLimits(SCRIPT) + Sections.END;
        Instant before = clock.instant();
        CommandResult result = runner.runProbe(
                target, Command.readOnly("node-look", script, DEADLINE).describedAs("Check the services and vPools"));
        Instant after = clock.instant();
        return Reading.of(result, exited -> new Reading.Read<>(facts(exited, before, after)));
    }

    public static NodeFacts facts(Exited exited, Instant before, Instant after) {
        Sections sections = Sections.read(WHAT, exited);
        Optional<String> osId = firstWord(sections.get(WHAT, "os-id"));
        Optional<String> ovsId = firstWord(sections.get(WHAT, "id"));
        UnreadableProbes probes = new UnreadableProbes();
        Optional<Init> init = probes.read("init", () -> init(sections.get(WHAT, "init")));
        Optional<List<ServiceUnit>> services = probes.read("services", () -> services(sections.get(WHAT, "services")));
        Optional<RoleRead> role = probes.read("role", () -> role(sections, services.orElse(List.of())));
        Optional<Duration> skew = probes.read("clock", () -> skew(sections.get(WHAT, "clock"), before, after));
        Optional<Integer> rootFree = probes.read("root", () -> rootFreePercent(sections.get(WHAT, "root")));
        if (init.isEmpty() || services.isEmpty() || role.isEmpty()) {
            throw new UnreadableOutputException(probes.reasons().values());
        }
        return new NodeFacts(
                ovsId.or(() -> osId),
                osId,
                firstWord(sections.get(WHAT, "hostname")).orElse(""),
                init.get(),
                era(sections, services.get()),
                role.get().role(),
                role.get().source(),
                services.get(),
                skew,
                rootFree,
                Map.of(),
                uptime(sections.get(WHAT, "up")),
                FrameworkConfiguration.UNKNOWN,
                probes.reasons());
    }

    /** Returns the first line that is a single word, as an id or a host name is. */
    public static Optional<String> firstWord(Section section) {
        return OutputLines.withoutNoise(section.lines()).stream()
                .filter(line -> section.ok() && WORD.matcher(line).matches())
                .findFirst();
    }

    private static Init init(Section section) {
        return switch (OutputLines.findOnlyMatch(section, INIT)
                .map(Matcher::group)
                .orElse("")) {
            case "systemd" -> Init.SYSTEMD;
            case "init" -> Init.UPSTART;
            default ->
                throw new UnreadableOutputException("/proc/1/comm", section.text(), "'init' (upstart) or 'systemd'");
        };
    }

    private static List<ServiceUnit> services(Section section) {
        if (!section.ok()) {
            String ending = section.killed() ? "gave " + ProbeTimeouts.NO_ANSWER : "ended with " + section.code();
            throw new UnreadableOutputException("the list of units", section.text(), "a list, but it " + ending);
        }
        List<ServiceUnit> services = new ArrayList<>();
        List<String> lines = OutputLines.withoutNoise(section.lines());
        List<String> rows =
                lines.stream().filter(MAY_BE_SERVICE.asMatchPredicate()).toList();
        // ignore a message beside the rows, but refuse a message without rows: it must not read as an empty list
        for (String line : rows.isEmpty() ? lines : rows) {
            Matcher matcher = SERVICE.matcher(line);
            if (!matcher.matches()) {
                throw new UnreadableOutputException("the list of units", line, "name|state|pid");
            }
            if (!OPEN_VSWITCH.contains(matcher.group(1)) && !ServiceUnit.isTemporary(matcher.group(1))) {
                String pid = matcher.group(3);
                services.add(
                        new ServiceUnit(matcher.group(1), matcher.group(2), pid.isEmpty() ? 0 : Long.parseLong(pid)));
            }
        }
        return services;
    }

    /** Releases 2.7.0 to 2.7.2 count as unknown: Quiesce has no commands for their configuration in etcd. */
    private static ReleaseEra era(Sections sections, List<ServiceUnit> services) {
        if (hasAny(services, "ovs-etcd-config") && !sections.get(WHAT, "store").ok()) {
            return ReleaseEra.UNKNOWN;
        }
        if (sections.get(WHAT, "store").ok() || hasAny(services, "asd-manager", "asd-watcher")) {
            return ReleaseEra.CONFIG_STORE;
        }
        if (sections.get(WHAT, "files").ok() || hasAny(services, "alba-asdmanager")) {
            return ReleaseEra.CONFIG_FILES;
        }
        return ReleaseEra.UNKNOWN;
    }

    /** The role and where it was read. */
    private record RoleRead(Optional<Role> role, String source) {}

    private static RoleRead role(Sections sections, List<ServiceUnit> services) {
        Optional<Section> type = sections.find("type").filter(Section::ok);
        if (type.isPresent() && !OutputLines.withoutNoise(type.get().lines()).isEmpty()) {
            String word = OutputLines.findOnlyMatch(type.get(), NODE_TYPE)
                    .map(found -> found.group(1))
                    .orElse(type.get().text());
            return roleOfType(word, "the configuration store");
        }
        Section files = sections.get(WHAT, "files");
        if (files.ok() && sections.find("type").isEmpty()) {
            return roleOfType(nodeType(files), "ovs.json");
        }
        if (hasAny(services, "ovs-arakoon-ovsdb")) {
            return new RoleRead(Optional.of(OpenVStorage.MASTER), "its unit ovs-arakoon-ovsdb");
        }
        if (hasAny(services, "ovs-watcher-framework", "ovs-workers")) {
            return new RoleRead(Optional.of(OpenVStorage.EXTRA), "its units: a framework without Arakoon");
        }
        if (hasAny(services, "alba-asdmanager", "asd-manager", "asd-watcher")
                || services.stream().anyMatch(unit -> unit.name().startsWith("alba-asd-"))) {
            return new RoleRead(Optional.of(OpenVStorage.BACKEND), "its units: ALBA without a framework");
        }
        return new RoleRead(Optional.empty(), "nothing on the node tells its role");
    }

    private static RoleRead roleOfType(String type, String source) {
        return switch (type) {
            case "MASTER" -> new RoleRead(Optional.of(OpenVStorage.MASTER), source);
            case "EXTRA" -> new RoleRead(Optional.of(OpenVStorage.EXTRA), source);
            case "UNCONFIGURED" -> new RoleRead(Optional.empty(), source + " says UNCONFIGURED");
            default ->
                throw new UnreadableOutputException(
                        "the node type in " + source, type, "MASTER, EXTRA or UNCONFIGURED");
        };
    }

    private static String nodeType(Section files) {
        String text = String.join("\n", OutputLines.withoutNoise(files.lines()));
        JsonNode settings = Json.parse(text.substring(Math.max(0, text.indexOf('{'))))
                .orElseThrow(() -> new UnreadableOutputException("ovs.json", files.text(), "JSON with core.nodetype"));
        return settings.path("core").path("nodetype").asText();
    }

    private static boolean hasAny(List<ServiceUnit> services, String... names) {
        Set<String> wanted = Set.of(names);
        return services.stream().anyMatch(unit -> wanted.contains(unit.name()));
    }

    private static Duration skew(Section section, Instant before, Instant after) {
        // BusyBox's date does not support %N
        Matcher date = OutputLines.findOnlyMatch(section, DATE)
                .orElseThrow(
                        () -> new UnreadableOutputException("date +%s.%N", section.text(), "seconds and nanoseconds"));
        Instant theirs = Instant.EPOCH.plus(Duration.parse("PT" + date.group(1) + "S"));
        if (theirs.isBefore(before)) {
            return Duration.between(theirs, before);
        }
        return theirs.isAfter(after) ? Duration.between(after, theirs) : Duration.ZERO;
    }

    private static int rootFreePercent(Section section) {
        for (String line : section.lines()) {
            Matcher matcher = DF.matcher(line.strip());
            if (matcher.matches()) {
                return Math.max(0, 100 - Integer.parseInt(matcher.group(4)));
            }
        }
        throw new UnreadableOutputException("df -P /", section.text(), "a line that ends in 'NN% /'");
    }

    /** For a directory that is not a mount, mountpoint exits with 1 or 32, depending on the util-linux version. */
    public static MountStatus mount(Section section) {
        if (section.ok()) {
            return MountStatus.MOUNTED;
        }
        if (section.killed() || section.text().contains("Transport endpoint")) {
            return MountStatus.STALE;
        }
        if (section.code() == 1 || section.code() == 32) {
            return MountStatus.NOT_MOUNTED;
        }
        throw new UnreadableOutputException(
                "mountpoint", section.text(), "an exit code of 0, 1 or 32, not " + section.code());
    }

    public static Optional<Duration> uptime(Section section) {
        return OutputLines.findOnlyMatch(section, UPTIME)
                .map(uptime -> Duration.ofSeconds(Long.parseLong(uptime.group(1))));
    }
}
