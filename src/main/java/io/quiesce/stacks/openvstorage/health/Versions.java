package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.OutputLines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the versions of a node's operating system, kernel and packages for a bug report. */
@Sends(value = "dpkg-query -W", source = "dpkg 1.21, dpkg-query(1)", seen = "1.21")
@Sends(value = "rpm -qa", source = "rpm 4.18, rpm(8)", seen = "4.18")
@Sends(value = "uname -r", source = "coreutils 9.1, uname(1)", seen = "9.1")
public final class Versions {

    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final String WHAT = "the probe of versions";
    private static final Pattern PACKAGE = Pattern.compile("(\\S+) (\\S+)");
    private static final Pattern NAMES = Pattern.compile("(PRETTY_NAME|NAME|VERSION)=\"?([^\"]*)\"?");
    private static final List<String> WANTED = List.of(
            "openvstorage*",
            "volumedriver*",
            "alba*",
            "arakoon*",
            "rabbitmq-server",
            "memcached",
            "nginx*",
            "libvirt*",
            "qemu*");

    private static final String PACKAGES = """
            packages() {
              if [ "$(command -v dpkg-query)" ]; then
                timeout -s KILL 30 dpkg-query -W -f '${Package} ${Version}\\n' "$@"
              else
                timeout -s KILL 30 rpm -qa --qf '%{NAME} %{VERSION}-%{RELEASE}\\n' "$@"
              fi
            }
            """;

    private final CommandRunner runner;

    public Versions(CommandRunner runner) {
        this.runner = runner;
    }

    /** Reads the versions. A value that the node cannot provide stays empty. */
    public Reading<InstalledSoftware> read(Target target) {
        String script = Sections.PRELUDE + runner.probeTimeouts().scaleLimits(PACKAGES)
                + "section kernel uname -r\n"
                + "section system cat /etc/os-release\n"
                + "section packages " + CommandLine.build("packages", WANTED) + "\n"
                + Sections.END;
        return Reading.readable(() -> Reading.of(
                runner.runProbe(
                        target,
                        Command.readOnly("versions", script, DEADLINE).describedAs("Read the installed versions")),
                exited -> new Read<>(installed(exited))));
    }

    private static InstalledSoftware installed(Exited exited) {
        Sections sections = Sections.read(WHAT, exited);
        Section kernel = sections.get(WHAT, "kernel");
        Section packages = sections.get(WHAT, "packages");
        Map<String, String> versions = pairs(packages, PACKAGE);
        String ending = "exit code %d: %s".formatted(packages.code(), packages.text());
        Optional<String> fault = versions.isEmpty() ? Optional.of(ending.strip()) : Optional.empty();
        return new InstalledSoftware(
                system(sections.get(WHAT, "system")), NodeProbe.firstWord(kernel), versions, fault);
    }

    /** Falls back to NAME and VERSION, because older releases have no PRETTY_NAME. */
    private static Optional<String> system(Section release) {
        Map<String, String> names = pairs(release, NAMES);
        String both = (names.getOrDefault("NAME", "") + " " + names.getOrDefault("VERSION", "")).strip();
        return Optional.of(names.getOrDefault("PRETTY_NAME", both)).filter(name -> !name.isEmpty());
    }

    private static Map<String, String> pairs(Section section, Pattern keyAndValue) {
        Map<String, String> pairs = new TreeMap<>();
        for (String line : OutputLines.withoutNoise(section.lines())) {
            Matcher matcher = keyAndValue.matcher(line);
            if (matcher.matches()) {
                pairs.put(matcher.group(1), matcher.group(2));
            }
        }
        return pairs;
    }
}
