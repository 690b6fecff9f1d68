package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.stacks.openvstorage.health.Logs.Collected;
import io.quiesce.stacks.openvstorage.node.Daemons;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.ReleaseEra;
import java.time.Clock;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects one node's part of a bug report: its facts, installed versions and logs. If the facts cannot be read, the
 * rest is skipped. A missing or unparsable answer never causes an exception.
 */
public final class BugReportProbe {

    private static final String NO_FILE = "No such file or directory";
    private static final int MAX_KIB_PER_LOG = 128;
    private static final int MIN_KIB_PER_LOG = 8;
    private static final int KIB_OF_ALL = 2_048;

    private final CommandRunner runner;
    private final Clock clock;

    public BugReportProbe(CommandRunner runner, Clock clock) {
        this.runner = runner;
        this.clock = clock;
    }

    /**
     * The answers of one node.
     *
     * @param logs the end of each log, by the path of its file in the archive
     * @param missing for each log that could not be collected, the reason, by path
     */
    public record NodeDossier(
            Reading<NodeFacts> facts,
            Reading<InstalledSoftware> installed,
            Map<String, String> logs,
            Map<String, String> missing) {

        public NodeDossier {
            logs = Map.copyOf(logs);
            missing = Map.copyOf(missing);
        }

        /** Returns the node's entry in the report. Takes the role from the inventory if the node reported none. */
        public BugReportHost host(Node node) {
            Optional<NodeFacts> answer = facts.asOptional();
            String role = answer.flatMap(NodeFacts::role).map(Role::word).orElseGet(() -> inventoryRoles(node));
            String release = configurationPlace(answer.map(NodeFacts::era).orElse(ReleaseEra.UNKNOWN));
            String init = answer.isPresent() ? answer.get().init().name().toLowerCase(Locale.ROOT) : "not known";
            InstalledSoftware software = installed instanceof NotRead<InstalledSoftware> failed
                    ? new InstalledSoftware(Optional.empty(), Optional.empty(), Map.of(), Optional.of(failed.why()))
                    : installed.orElseThrow();
            return new BugReportHost(node.name(), role, release, init, software);
        }

        private static String inventoryRoles(Node node) {
            return node.roles().stream()
                    .sorted(Comparator.comparing(OpenVStorage.STACK.roles()::indexOf))
                    .map(Role::word)
                    .collect(Collectors.joining(", "));
        }

        private static String configurationPlace(ReleaseEra era) {
            return switch (era) {
                case CONFIG_FILES -> "files";
                case CONFIG_STORE -> "store";
                case UNKNOWN -> "not known";
            };
        }
    }

    /**
     * Selects the logs to collect from a node.
     *
     * @param concerned whether the node itself has a problem
     * @param services the services that have a problem on this node
     * @param anywhere the services of cluster-wide problems; their logs are collected wherever they are installed
     */
    public record WantedLogs(boolean concerned, Set<String> services, Set<String> anywhere) {

        public static final WantedLogs NOTHING = new WantedLogs(false, Set.of(), Set.of());

        public WantedLogs {
            services = Set.copyOf(services);
            anywhere = Set.copyOf(anywhere);
        }

        /**
         * Selects the node's logs for these problems. Those of the severity {@code NOTICE} are ignored.
         *
         * @param nodes the names of all nodes; a problem on none of them concerns the whole cluster
         */
        public static WantedLogs of(String node, Collection<Problem> problems, Set<String> nodes) {
            List<Problem> serious = problems.stream()
                    .filter(problem -> problem.severity() != ProblemSeverity.NOTICE)
                    .toList();
            List<Problem> here = serious.stream()
                    .filter(problem -> problem.where().equals(node))
                    .toList();
            return new WantedLogs(
                    !here.isEmpty(),
                    services(here.stream()),
                    services(serious.stream().filter(problem -> !nodes.contains(problem.where()))));
        }

        private static Set<String> services(Stream<Problem> problems) {
            return problems.flatMap(problem -> problem.services().stream()).collect(Collectors.toSet());
        }

        private Set<String> servicesOn(NodeFacts facts) {
            return Stream.concat(services.stream(), anywhere.stream().filter(service -> has(facts, service)))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        private static boolean has(NodeFacts facts, String service) {
            return Daemons.NAMES.contains(service)
                    ? facts.isMaster()
                    : facts.service(service).isPresent();
        }
    }

    /**
     * Asks a node.
     *
     * @param kibPerLog how much of the end of each log is wanted, in KiB; see {@link #kibPerLog}
     */
    public NodeDossier collect(Target target, Collection<String> vpools, WantedLogs wanted, int kibPerLog) {
        Reading<NodeFacts> facts = Reading.readable(() -> new NodeProbe(runner, clock).read(target));
        if (facts instanceof NotRead<NodeFacts> failed) {
            Map<String, String> missing = wanted.concerned() ? Map.of(folder(target.node()), failed.why()) : Map.of();
            return new NodeDossier(facts, new NotRead<>(failed.why(), failed.result()), Map.of(), missing);
        }
        NodeFacts answer = facts.orElseThrow();
        Reading<InstalledSoftware> installed = new Versions(runner).read(target);
        Set<String> services = wanted.servicesOn(answer);
        if (!wanted.concerned() && services.isEmpty()) {
            return new NodeDossier(facts, installed, Map.of(), Map.of());
        }
        Reading<Collected> logs = new Logs(runner).collect(target, answer, vpools, services, kibPerLog);
        if (logs instanceof NotRead<Collected> failed) {
            return new NodeDossier(facts, installed, Map.of(), Map.of(folder(target.node()), failed.why()));
        }
        return withLogs(target.node(), facts, installed, logs.orElseThrow());
    }

    private static NodeDossier withLogs(
            String node, Reading<NodeFacts> facts, Reading<InstalledSoftware> installed, Collected all) {
        Map<String, String> logs = new TreeMap<>();
        Map<String, String> missing = new TreeMap<>();
        all.texts().forEach((name, text) -> {
            if (text.isBlank()) {
                missing.put(path(node, name), "empty");
            } else {
                logs.put(path(node, name), text);
            }
        });
        all.missing()
                .forEach((name, why) -> missing.put(path(node, name), why.contains(NO_FILE) ? "no such file" : why));
        return new NodeDossier(facts, installed, logs, missing);
    }

    /** Returns the KiB to collect per log for this many nodes. An issue tracker accepts only a few MiB at once. */
    public static int kibPerLog(int nodes) {
        return Math.clamp(KIB_OF_ALL / Math.max(1, nodes), MIN_KIB_PER_LOG, MAX_KIB_PER_LOG);
    }

    /** Sanitises a name that came from a host, so that the file cannot be unpacked outside the archive's folder. */
    static String path(String node, String name) {
        String steps = Arrays.stream(name.split("/"))
                .map(step -> step.replaceAll("[^A-Za-z0-9._@+-]", "_").replaceAll("^\\.+$", "_"))
                .filter(step -> !step.isEmpty())
                .map(step -> "/" + step)
                .collect(Collectors.joining());
        return folder(node) + steps;
    }

    private static String folder(String node) {
        return "logs/" + node;
    }
}
