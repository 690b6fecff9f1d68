package io.quiesce.story.scripted;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The cluster file systems of {@link ScriptedVxvm}. Each has a volume of its own: /data is on datavol. */
final class ScriptedMounts {

    private final Map<String, Set<String>> nodesByPoint = new TreeMap<>();

    static String volumeOf(String point) {
        return point.replace("/", "") + "vol";
    }

    static boolean contains(String point, String path) {
        return (path + "/").startsWith(point + "/");
    }

    void create(String point) {
        nodesByPoint.putIfAbsent(point, new HashSet<>());
    }

    void mount(String node, String point) {
        nodesByPoint.get(point).add(node);
    }

    void unmount(String node, String point) {
        nodesByPoint.get(point).remove(node);
    }

    void unmountAll(String node) {
        nodesByPoint.values().forEach(nodes -> nodes.remove(node));
    }

    /** All mount points, outer ones first. */
    List<String> points() {
        return List.copyOf(nodesByPoint.keySet());
    }

    List<String> on(String node) {
        return points().stream()
                .filter(point -> nodesByPoint.get(point).contains(node))
                .toList();
    }

    List<String> below(String node, String point) {
        return on(node).stream().filter(inner -> inner.startsWith(point + "/")).toList();
    }
}
