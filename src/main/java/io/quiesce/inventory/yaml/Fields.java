package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Names;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** The keys of one map in the file, those of YAML's merge key ({@code <<}) included. */
final class Fields {

    private final YamlValue owner;
    private final Map<String, YamlValue> byKey = new LinkedHashMap<>();

    Fields(YamlValue owner, List<NodeTuple> tuples, Collection<String> knownKeys) {
        this.owner = owner;
        addOwn(tuples, knownKeys);
        addMerged(tuples, knownKeys, new IdentityHashMap<>());
    }

    /** Every key of a map, those that are merged in included. */
    static List<String> keys(MappingNode map) {
        return keys(map, new IdentityHashMap<>()).distinct().toList();
    }

    /** Visits each node once, because an alias may name a map or list that contains it. */
    private static Stream<String> keys(Node node, IdentityHashMap<Node, Boolean> visited) {
        if (visited.put(node, true) != null) {
            return Stream.empty();
        }
        if (node instanceof SequenceNode sequence) {
            return sequence.getValue().stream().flatMap(merged -> keys(merged, visited));
        }
        if (node instanceof MappingNode map) {
            return map.getValue().stream()
                    .flatMap(tuple -> isMerge(tuple) ? keys(tuple.getValueNode(), visited) : Stream.of(key(tuple)));
        }
        return Stream.empty();
    }

    /** Returns the value of a key; empty if the key is absent or has no value. */
    Optional<YamlValue> get(String key) {
        return Optional.ofNullable(byKey.get(key)).filter(yamlValue -> !yamlValue.isNothing());
    }

    /** Like {@link #get}, but records a fault if there is no value. */
    Optional<YamlValue> require(String key, String expected) {
        Optional<YamlValue> found = get(key);
        if (found.isEmpty()) {
            missing(key, expected);
        }
        return found;
    }

    /** Like {@link #get}, for a key whose default must not replace a forgotten value: an empty key is a fault. */
    Optional<YamlValue> requireIfPresent(String key, String expected) {
        return has(key) ? require(key, expected) : Optional.empty();
    }

    /** Parses the value of a key that may be absent, see {@link YamlValue#read}. */
    <T> Optional<T> readOptional(String key, String expected, Function<String, Optional<T>> grammar) {
        return get(key).flatMap(value -> value.read(expected, grammar));
    }

    <T> Optional<T> readRequired(String key, String expected, Function<String, Optional<T>> grammar) {
        return require(key, expected).flatMap(value -> value.read(expected, grammar));
    }

    /** Reads the map under a key. An absent map has no fields. */
    Fields under(String key, String... knownKeys) {
        return get(key).map(at -> at.fields(knownKeys)).orElseGet(() -> new Fields(owner, List.of(), List.of()));
    }

    /** Records a fault at the value of this key, if the key has one. */
    void reportFault(String key, String value, String expected) {
        get(key).ifPresent(at -> at.reportFault(value, expected));
    }

    void missing(String key, String expected) {
        if (!(owner.node() instanceof MappingNode)) {
            return; // "not a map" is already reported
        }
        YamlValue place = byKey.get(key);
        if (place == null) {
            child(key, owner.node()).reportFault("missing", expected);
        } else {
            place.reportFault("nothing", expected);
        }
    }

    /** Whether the key is present, with or without a value. */
    boolean has(String key) {
        return byKey.containsKey(key);
    }

    YamlValue owner() {
        return owner;
    }

    private void addOwn(List<NodeTuple> tuples, Collection<String> knownKeys) {
        for (NodeTuple tuple : tuples) {
            if (isMerge(tuple)) {
                continue;
            }
            String key = key(tuple);
            YamlValue place = child(key, tuple.getKeyNode());
            if (!knownKeys.contains(key)) {
                place.reportFault("unknown key " + YamlValue.quoted(key), suggestion(key, knownKeys));
            } else if (byKey.containsKey(key)) {
                place.reportFault("key " + YamlValue.quoted(key) + " for the second time", "each key once");
            } else {
                byKey.put(key, child(key, tuple.getValueNode()));
            }
        }
    }

    /** The map's own keys override merged ones. An unknown merged key is ignored without a fault. */
    private void addMerged(
            List<NodeTuple> tuples, Collection<String> knownKeys, IdentityHashMap<Node, Boolean> visited) {
        for (NodeTuple tuple : tuples) {
            if (isMerge(tuple)) {
                Node value = tuple.getValueNode();
                List<Node> sources = value instanceof SequenceNode sequence ? sequence.getValue() : List.of(value);
                sources.forEach(source -> merge(source, knownKeys, visited));
            }
        }
    }

    private void merge(Node source, Collection<String> knownKeys, IdentityHashMap<Node, Boolean> visited) {
        if (!(source instanceof MappingNode map)) {
            child("<<", source).reportFault("a map to merge, named by its *alias");
        } else if (visited.put(map, true) == null) {
            for (NodeTuple tuple : map.getValue()) {
                String key = key(tuple);
                if (!isMerge(tuple) && knownKeys.contains(key)) {
                    byKey.putIfAbsent(key, child(key, tuple.getValueNode()));
                }
            }
            addMerged(map.getValue(), knownKeys, visited);
        }
    }

    private YamlValue child(String key, Node node) {
        String path = owner.path().equals(YamlValue.ROOT) ? key : owner.path() + "." + key;
        return new YamlValue(path, node, owner.faults());
    }

    private static boolean isMerge(NodeTuple tuple) {
        return Tag.MERGE.equals(tuple.getKeyNode().getTag());
    }

    private static String key(NodeTuple tuple) {
        return tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "?";
    }

    private static String suggestion(String key, Collection<String> knownKeys) {
        return Names.nearest(key, knownKeys)
                .map(nearest -> nearest + " (did you mean that?)")
                .orElseGet(() -> "one of " + String.join(", ", knownKeys));
    }
}
