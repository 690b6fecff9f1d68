package io.quiesce.story.scripted;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Sections;
import io.quiesce.stacks.vxvm.probes.Framed;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services of {@link ScriptedOpenVStorage} under upstart. A started RabbitMQ broker waits until another one runs,
 * unless it stopped last or its boot was forced.
 */
public final class ScriptedServices {

    public static final String RABBITMQ = "rabbitmq-server";

    private static final Pattern SERVICE = Pattern.compile("service (\\S+) (?:status|start)");
    private static final String NODE_DOWN = "Error: unable to connect to node 'rabbit@%s': nodedown";

    private record Service(String node, String name) {}

    private final ScriptedCluster hosts;
    private final List<String> masters;
    private final Set<Service> stopped = new HashSet<>();
    private final Set<Service> broken = new HashSet<>();
    private final Set<String> waitingBrokers = new HashSet<>();
    private final Set<String> mayBootAlone = new HashSet<>();

    public ScriptedServices(ScriptedCluster hosts, List<String> masters) {
        this.hosts = hosts;
        this.masters = masters;
        hosts.on(
                Pattern.quote(Sections.PRELUDE + "section up cat /proc/uptime\n" + Sections.END),
                (node, line) -> ScriptedCluster.prints(new Framed().part("up", "86400.00 336960.00")));
        hosts.on(
                ".*section status .*",
                (node, line) -> ScriptedCluster.prints(new Framed().part("status", status(node, serviceIn(line)))));
        hosts.on(".*systemctl (re)?start .*", (node, line) -> {
            start(node, serviceIn(line));
            return hosts.changed("service-start", node + " " + serviceIn(line));
        });
        hosts.on(".*rabbitmqctl cluster_status.*", (node, line) -> clusterStatus(node));
        hosts.on(".*rabbitmqctl -q list_queues .*", (node, line) -> queues(node));
        hosts.on(".*rabbitmqctl force_boot\n", (node, line) -> forceBoot(node));
    }

    // What a story does to the services

    public void stop(String node, String name) {
        synchronized (hosts) {
            boolean brokerRan = name.equals(RABBITMQ) && masters.contains(node) && runs(node, name);
            stopped.add(new Service(node, name));
            if (brokerRan && runningBrokers().findAny().isEmpty()) {
                mayBootAlone.add(node);
            }
        }
    }

    public void start(String node, String name) {
        synchronized (hosts) {
            Service service = new Service(node, name);
            if (!broken.contains(service) && stopped.remove(service) && name.equals(RABBITMQ)) {
                waitingBrokers.add(node);
                catchUp();
            }
        }
    }

    /** Stops the service. No start helps until {@link #fix}. */
    public void breakDown(String node, String name) {
        synchronized (hosts) {
            stop(node, name);
            broken.add(new Service(node, name));
        }
    }

    /** Lets the next start work. */
    public void fix(String node, String name) {
        synchronized (hosts) {
            broken.remove(new Service(node, name));
        }
    }

    // For the hosts

    public boolean runs(String node, String name) {
        return !stopped.contains(new Service(node, name)) && !(name.equals(RABBITMQ) && waitingBrokers.contains(node));
    }

    /** The output of {@code service NAME status}. */
    public String status(String node, String name) {
        boolean runs = runs(node, name);
        return switch (name) {
            case "memcached", "nginx" -> " * %s is %s".formatted(name, runs ? "running" : "not running");
            case RABBITMQ -> brokerStatus(node);
            default -> name + (runs ? " start/running, process 100" : " stop/waiting");
        };
    }

    public void booted(String node) {
        Set.copyOf(stopped).stream()
                .filter(service -> service.node().equals(node))
                .forEach(service -> start(node, service.name()));
    }

    public void catchUp() {
        masters.stream().filter(node -> !hosts.isUp(node)).forEach(node -> {
            stop(node, RABBITMQ);
            waitingBrokers.remove(node);
        });
        if (runningBrokers().findAny().isPresent() || waitingBrokers.stream().anyMatch(mayBootAlone::contains)) {
            waitingBrokers.clear();
            mayBootAlone.clear();
        }
    }

    private static String serviceIn(String line) {
        return SERVICE.matcher(line).results().findFirst().orElseThrow().group(1);
    }

    private Stream<String> runningBrokers() {
        return masters.stream().filter(node -> runs(node, RABBITMQ));
    }

    private String brokerStatus(String node) {
        if (stopped.contains(new Service(node, RABBITMQ))) {
            return NODE_DOWN.formatted(node);
        }
        return "Status of node 'rabbit@%s' ...\n[{pid,100},\n {running_applications,[%s]}]"
                .formatted(node, runs(node, RABBITMQ) ? "{rabbit,\"RabbitMQ\",\"3.4.4\"}" : "");
    }

    private CommandResult clusterStatus(String node) {
        if (hosts.has(node, Fault.RABBITMQCTL_HANGS)) {
            return ScriptedCluster.exits(137, "");
        }
        if (stopped.contains(new Service(node, RABBITMQ))) {
            return ScriptedCluster.exits(2, NODE_DOWN.formatted(node));
        }
        String view = runs(node, RABBITMQ)
                ? ",\n {running_nodes,%s},\n {partitions,[]}"
                        .formatted(names(runningBrokers().filter(hosts::isUp)))
                : "";
        return ScriptedCluster.prints(
                "Cluster status of node 'rabbit@%s' ...".formatted(node),
                "[{nodes,[{disc,%s}]}%s]".formatted(names(masters.stream()), view));
    }

    private CommandResult queues(String node) {
        if (!runs(node, RABBITMQ)) {
            return ScriptedCluster.exits(2, NODE_DOWN.formatted(node));
        }
        Stream<String> ofWorkers = ScriptedOpenVStorage.STORAGE_NODES.stream()
                .filter(host -> hosts.isUp(host) && runs(host, "ovs-workers"))
                .map("celery@%s.celery.pidbox"::formatted);
        return ScriptedCluster.prints(Stream.concat(ofWorkers, Stream.of("volumerouter"))
                .map(queue -> queue + "\t0")
                .toArray(String[]::new));
    }

    private static String names(Stream<String> nodes) {
        return nodes.map("'rabbit@%s'"::formatted).collect(Collectors.joining(",", "[", "]"));
    }

    private CommandResult forceBoot(String node) {
        if (hosts.has(node, Fault.NO_FORCE_BOOT)) {
            return ScriptedCluster.exits(1, "Error: could not recognise command");
        }
        stop(node, RABBITMQ);
        waitingBrokers.remove(node);
        mayBootAlone.add(node);
        return hosts.changed("force-boot", node);
    }
}
