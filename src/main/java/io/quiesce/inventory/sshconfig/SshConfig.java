package io.quiesce.inventory.sshconfig;

import io.quiesce.core.basics.Wildcards;
import io.quiesce.inventory.sshconfig.ConfigFiles.ConfigSection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** A parsed ssh_config. A keyword is refused only if it applies to a host that is looked up. */
public final class SshConfig {

    private static final String CRITERIA = "Match with all, host, originalhost, user or localuser";

    private final List<ConfigSection> sections;
    private final Path folder;
    private final LocalUser local;
    private final ConfigFaults faults;

    /**
     * @param file an absolute path; relative paths of keys in it are relative to its folder
     * @param faults takes what was found and what was expected, now and at each lookup
     */
    public SshConfig(Path file, LocalUser local, BiConsumer<String, String> faults) {
        this.folder = file.resolveSibling("");
        this.local = local;
        this.faults = new ConfigFaults(faults);
        this.sections = ConfigFiles.parse(file, local.home(), this.faults);
        refuseMatchFinal();
    }

    /**
     * Refuses {@code Match final} anywhere in the file. It makes ssh read the file a second time for every host, under
     * its HostName.
     */
    private void refuseMatchFinal() {
        sections.stream()
                .flatMap(section -> section.conditions().stream())
                .filter(line -> line.key().equals("match"))
                .filter(line -> MatchCriterion.of(line).stream()
                        .anyMatch(criterion -> criterion.name().equals("final")))
                .forEach(line -> refuse(line, "final"));
    }

    private void refuse(ConfigLine line, String criterion) {
        faults.report(line.file(), line.number(), "Match " + criterion, CRITERIA);
    }

    /**
     * Looks up a host. A given user or port wins over the file, as on the command line of ssh.
     *
     * @param isRouteGiven whether the caller knows the jump hosts, so that ProxyJump and ProxyCommand do not apply
     */
    public HostConfig host(String alias, Optional<String> user, Optional<Integer> port, boolean isRouteGiven) {
        HostConfig host = new HostConfig(alias, user, port, folder, local, faults);
        // a Match line is evaluated once, against the settings that precede it
        Map<ConfigLine, Boolean> met = new IdentityHashMap<>();
        for (ConfigSection section : sections) {
            if (applies(section, alias, host, met)) {
                section.settings().stream()
                        .filter(line -> !(isRouteGiven && Keywords.setting(line).equals("proxyjump")))
                        .forEach(host::add);
            }
        }
        return host;
    }

    private boolean applies(ConfigSection section, String alias, HostConfig host, Map<ConfigLine, Boolean> met) {
        for (ConfigLine condition : section.conditions()) {
            if (condition.key().equals("host")) {
                if (!Wildcards.match(condition.arguments(), alias)) {
                    return false;
                }
            } else if (!met.computeIfAbsent(condition, line -> matches(line, alias, host))) {
                return false;
            }
        }
        return true;
    }

    /** An unsupported criterion is a fault, unless another one already rules the host out. */
    private boolean matches(ConfigLine line, String alias, HostConfig host) {
        Optional<String> unsupported = Optional.empty();
        for (MatchCriterion each : MatchCriterion.of(line)) {
            String criterion = each.name();
            String patterns = each.patterns();
            List<String> names = List.of(patterns.split(","));
            List<String> hosts = List.of(patterns.toLowerCase(Locale.ROOT).split(","));
            Optional<Boolean> holds = switch (patterns.isEmpty() && !criterion.equals("all") ? "" : criterion) {
                case "all" -> Optional.of(true);
                case "host" ->
                    Optional.of(Wildcards.match(hosts, host.hostName().toLowerCase(Locale.ROOT)));
                case "originalhost" -> Optional.of(Wildcards.match(hosts, alias.toLowerCase(Locale.ROOT)));
                case "user" -> Optional.of(Wildcards.match(names, host.user()));
                case "localuser" -> Optional.of(Wildcards.match(names, local.name()));
                default -> Optional.empty();
            };
            if (holds.isEmpty()) {
                unsupported = unsupported.or(() -> Optional.of(criterion));
            } else if (holds.get() == each.isNegated()) {
                return false;
            }
        }
        unsupported.ifPresent(criterion -> refuse(line, criterion));
        return unsupported.isEmpty();
    }

    /**
     * One criterion of a Match line.
     *
     * @param name in lower case
     * @param patterns with commas; empty if there are none
     */
    private record MatchCriterion(String name, boolean isNegated, String patterns) {

        private static final Set<String> WITHOUT_ARGUMENT = Set.of("all", "canonical", "final");

        /** An equals sign may stand between a criterion and its patterns, with or without blanks. */
        static List<MatchCriterion> of(ConfigLine line) {
            List<MatchCriterion> criteria = new ArrayList<>();
            for (Iterator<String> words = line.arguments().iterator(); words.hasNext(); ) {
                String[] parts = words.next().split("=", 2);
                String name = parts[0].toLowerCase(Locale.ROOT).replaceFirst("^!", "");
                String patterns = parts.length > 1 ? parts[1] : "";
                while (patterns.isEmpty() && !WITHOUT_ARGUMENT.contains(name) && words.hasNext()) {
                    patterns = words.next().replaceFirst("^=", "");
                }
                criteria.add(new MatchCriterion(name, parts[0].startsWith("!"), patterns));
            }
            return criteria;
        }
    }
}
