package io.quiesce.run.finalcheck;

import io.quiesce.core.command.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services of one kind that a probe found running, such as hosts, applications or mounts.
 *
 * @param kind a singular noun, such as {@code application}; it is stored, and matches the lists of two snapshots
 * @param advice what a person should do about a lost one
 * @param unread the error of each node that could not be probed
 */
public record Services(
        String kind, Placement placement, String advice, List<Instance> running, Map<String, String> unread) {

    public static final String HOST = "host";

    /** Where a service must run to count as still in service. */
    public enum Placement {
        /** On the same node, like a mount. */
        FIXED,
        /** On as many nodes as before, like a guest. It goes out of service with its node. */
        MOVABLE,
        /** On any node, like a service group. It must survive the loss of its node. */
        ANYWHERE
    }

    public record Instance(String name, String node) {}

    public Services {
        running = List.copyOf(running);
        unread = Map.copyOf(unread);
    }

    /** @param readings the names of what each node has in service */
    public static Services of(
            String kind, Placement placement, String advice, Map<String, Reading<List<String>>> readings) {
        List<Instance> running = new ArrayList<>();
        Map<String, String> unread = new TreeMap<>();
        new TreeMap<>(readings).forEach((node, reading) -> {
            if (reading instanceof Reading.NotRead<List<String>> failed) {
                unread.put(node, failed.why());
            } else {
                reading.orElseThrow().stream().distinct().forEach(name -> running.add(new Instance(name, node)));
            }
        });
        return new Services(kind, placement, advice, running, unread);
    }

    /** Returns the nodes of each service, sorted by its name. */
    Map<String, List<String>> nodesByName() {
        return running.stream()
                .collect(Collectors.groupingBy(
                        Instance::name, TreeMap::new, Collectors.mapping(Instance::node, Collectors.toList())));
    }

    /** Adds what only a later list has. A service that has moved since is not counted twice. */
    Services plus(Services later) {
        Set<String> known = nodesByName().keySet();
        Stream<Instance> more =
                later.running.stream().filter(one -> placement == Placement.FIXED || !known.contains(one.name()));
        return new Services(
                kind,
                placement,
                advice,
                Stream.concat(running.stream(), more).distinct().toList(),
                unread);
    }
}
