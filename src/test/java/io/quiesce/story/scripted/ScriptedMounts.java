package io.quiesce.story.scripted;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The shared file systems of {@link ScriptedVxvm}. Each has a volume of its own, but for bind mounts: /data is on datavol. */
final class ScriptedMounts {

    private final Map<String, Set<String>> nodesByPoint = new TreeMap<>();
    private final Map<String, String> bindSources = new TreeMap<>();
    private final Set<String> localPoints = new HashSet<>();

    static String volumeOf(String point) {
        return point.replace("/", "") + "vol";
    }

    static boolean contains(String point, String path) {
        return (path + "/").startsWith(point + "/");
    }

    void create(String point) {
        nodesByPoint.putIfAbsent(point, new HashSet<>());
    }

    /** A file system that is mounted without the option cluster, on one node at a time. */
    void createLocal(String point) {
        create(point);
        localPoints.add(point);
    }

    void createBind(String point, String source) {
        create(point);
        bindSources.put(point, source);
    }

    boolean isLocal(String point) {
        return localPoints.contains(originOf(point));
    }

    /** The mount point of the whole file system that is seen at this one. */
    String originOf(String point) {
        return fileSystems().stream()
                .filter(whole -> contains(whole, bindSources.getOrDefault(point, point)))
                .reduce((outer, inner) -> inner)
                .orElseThrow();
    }

    /** The directory of that file system that is seen there. */
    String rootOf(String point) {
        return bindSources.containsKey(point)
                ? bindSources.get(point).substring(originOf(point).length())
                : "/";
    }

    /** The mount points, without those of bind mounts. */
    List<String> fileSystems() {
        return points().stream()
                .filter(point -> !bindSources.containsKey(point))
                .toList();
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
