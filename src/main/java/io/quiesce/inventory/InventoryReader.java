package io.quiesce.inventory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Reads clusters, nodes, vPools and applications from the YAML tree and records every fault.
 *
 * <p>The result is valid only if no fault was recorded, because placeholders replace unreadable values.
 */
final class InventoryReader {

    private static final String UNREAD = "unread";
    private static final String[] NODE_KEYS = {
        "name", "address", "roles", "power", "ssh", "user", "port", "identity", "sudo"
    };

    private final Grammar grammar;
    private final PowerReader power;
    private final List<String> known;
    private final Map<String, Stack> stacks = new LinkedHashMap<>();
    private final Map<String, String> placesByAddress = new HashMap<>();
    private final Map<String, String> placesByController = new HashMap<>();

    /** @param known the stacks with built-in support */
    InventoryReader(Grammar grammar, List<Stack> known) {
        this.grammar = grammar;
        this.power = new PowerReader(grammar);
        this.known = known.stream().map(Stack::word).toList();
        known.forEach(stack -> stacks.put(stack.word(), stack));
    }

    Inventory read(Branch root) {
        Fields quiesce = root.fields("ssh", "clusters");
        SshSettings ssh = quiesce.get("ssh").map(this::ssh).orElseGet(SshSettings::none);
        SshSettings.Defaults defaults = new SshSettings.Defaults(grammar, quiesce);
        Map<String, String> names = new HashMap<>();
        List<Cluster> clusters = new ArrayList<>();
        for (Branch at : members(quiesce, "clusters", "a list of at least one cluster")) {
            clusters.add(cluster(at, ssh, defaults, names));
        }
        return new Inventory(clusters);
    }

    private Cluster cluster(Branch at, SshSettings above, SshSettings.Defaults defaults, Map<String, String> names) {
        Fields fields = at.fields("name", "stack", "ssh", "nodes", "vpools", "applications", "facts");
        String name = name(fields, "cluster", names);
        Optional<Stack> stack = fields.require("stack", stackWords()).flatMap(this::stack);
        SshSettings ssh =
                fields.get("ssh").map(this::ssh).orElseGet(SshSettings::none).over(above);

        Map<String, String> nodeNames = new HashMap<>();
        List<Node> nodes = members(fields, "nodes", "a list of at least one node").stream()
                .map(it -> node(it, stack, ssh, defaults, nodeNames))
                .toList();
        requireRole(fields, stack, nodes);
        return new Cluster(
                name,
                stack.orElse(Stack.called(UNREAD)),
                nodes,
                vpools(fields, stack),
                applications(fields),
                facts(fields));
    }

    /** Accepts any stack name, except a misspelt known one or one whose runbook ids could match another stack. */
    private Optional<Stack> stack(Branch at) {
        Optional<String> word = at.scalar();
        if (word.filter(stacks::containsKey).isPresent()) {
            return word.map(stacks::get);
        }
        Optional<String> meant = word.flatMap(it -> Names.surelyMeant(it, known));
        Optional<Stack> stack = at.read(
                stackWords() + meant.map(" (did you mean %s?)"::formatted).orElse(""), it -> Optional.of(it)
                        .filter(Stack::isWord)
                        .filter(any -> meant.isEmpty())
                        .map(Stack::called));
        Optional<Stack> mistaken = stack.flatMap(
                it -> stacks.values().stream().filter(it::isMistakenFor).findFirst());
        mistaken.ifPresent(other -> at.wrong(
                "a word that can be told apart from the stack %s: the ids of runbooks begin with the word and a hyphen"
                        .formatted(other.word())));
        stack.ifPresent(it -> stacks.put(it.word(), it));
        return stack;
    }

    private String stackWords() {
        return "%s or another stack, %s".formatted(words(List.copyOf(stacks.keySet())), Stack.EXPECTED);
    }

    private Node node(
            Branch at,
            Optional<Stack> stack,
            SshSettings above,
            SshSettings.Defaults defaults,
            Map<String, String> names) {
        Fields fields = at.fields(NODE_KEYS);
        String name = name(fields, "node", names);
        Optional<Grammar.Place> place =
                fields.require("address", Grammar.PLACE).flatMap(it -> it.read(Grammar.PLACE, Grammar::place));
        Set<Role> roles = roles(fields, stack);
        SshSettings ssh = nodeSsh(fields).over(above);
        Optional<PowerControl> control = fields.get("power").flatMap(power::read);
        control.map(PowerControl::place).filter(it -> !it.isEmpty()).ifPresent(it -> requireOwnController(fields, it));
        int port = port(fields, place, ssh);
        place.filter(it -> port != SshSettings.UNREAD_PORT).ifPresent(it -> requireOwnAddress(fields, it.host(), port));
        String host = place.map(Grammar.Place::host).orElse(UNREAD);
        return new Node(name, host, Math.max(port, 1), roles, ssh.complete(defaults), control);
    }

    /** A port in the address overrides the SSH settings. It is a fault if the node also has the key {@code port}. */
    private static int port(Fields fields, Optional<Grammar.Place> place, SshSettings ssh) {
        Optional<Integer> behind = place.flatMap(Grammar.Place::port);
        if (behind.isPresent() && fields.get("port").isPresent()) {
            fields.get("port").get().wrong("written here and behind the address", "one of the two");
        }
        return behind.orElseGet(ssh::portOrDefault);
    }

    /** Merges a node's own SSH keys with its {@code ssh} map. A key in both places is a fault. */
    private SshSettings nodeSsh(Fields fields) {
        SshSettings direct = SshSettings.read(fields, grammar);
        Optional<Fields> map = fields.get("ssh").map(it -> it.fields(SshSettings.KEYS));
        map.ifPresent(inner -> Stream.of("user", "port", "identity", "sudo")
                .filter(key -> inner.get(key).isPresent())
                .forEach(key ->
                        fields.get(key).ifPresent(it -> it.wrong("written here and under ssh", "one of the two"))));
        return map.map(inner -> direct.over(SshSettings.read(inner, grammar))).orElse(direct);
    }

    private Set<Role> roles(Fields fields, Optional<Stack> stack) {
        List<String> known = stack.map(Stream::of)
                .orElseGet(() -> stacks.values().stream())
                .flatMap(it -> it.roles().stream())
                .map(Role::word)
                .toList();
        String expected = known.isEmpty() ? "a list of at least one role" : "a list of at least one of " + words(known);
        Optional<Branch> at = fields.get("roles");
        Optional<Role> usual = stack.flatMap(Stack::usualRole);
        if (at.isEmpty() && usual.isPresent()) {
            return Set.of(usual.get());
        }
        if (at.isEmpty()) {
            fields.missing("roles", expected);
            return Set.of();
        }
        Set<Role> roles = new LinkedHashSet<>();
        List<Branch> items = at.get().items(expected);
        for (Branch item : items) {
            item.read(known.isEmpty() ? Role.EXPECTED : oneOf(item, known), word -> Optional.of(word)
                            .filter(it -> known.isEmpty() ? Role.isWord(it) : known.contains(it))
                            .map(Role::new))
                    .ifPresent(roles::add);
        }
        if (items.isEmpty() && at.get().node() instanceof SequenceNode) {
            at.get().wrong("an empty list", expected);
        }
        return roles;
    }

    private List<VPool> vpools(Fields fields, Optional<Stack> stack) {
        Map<String, String> names = new HashMap<>();
        return only("vpools", "a list of vPools", fields, stack).stream()
                .map(it -> vpool(it, names))
                .toList();
    }

    private static List<Application> applications(Fields fields) {
        Map<String, String> names = new HashMap<>();
        return fields.get("applications").map(it -> it.items("a list of applications")).orElse(List.of()).stream()
                .map(it -> application(it, names))
                .toList();
    }

    private static Map<String, List<String>> facts(Fields fields) {
        Map<String, List<String>> facts = new TreeMap<>();
        fields.get("facts")
                .map(at -> at.entries("a map of names and values, such as pools: [images, backups]"))
                .orElse(Map.of())
                .forEach((name, value) -> {
                    if (Facts.isName(name)) {
                        facts.put(name, values(value));
                    } else {
                        value.wrong("the name " + Branch.quoted(name), Facts.EXPECTED_NAME);
                    }
                });
        return facts;
    }

    private static List<String> values(Branch at) {
        if (!(at.node() instanceof SequenceNode)) {
            return at.text(Facts.EXPECTED_VALUE).stream().toList();
        }
        List<Branch> items = at.items(Facts.EXPECTED_VALUE);
        if (items.isEmpty()) {
            at.wrong("an empty list", Facts.EXPECTED_VALUE);
        }
        return items.stream()
                .flatMap(item -> item.text(Facts.EXPECTED_VALUE).stream())
                .toList();
    }

    /** Reads a list that only some stacks allow. Records a fault if the cluster has another stack. */
    private List<Branch> only(String key, String expected, Fields fields, Optional<Stack> stack) {
        Optional<Branch> at = fields.get(key);
        Optional<Stack> other = stack.filter(it -> !it.lists().contains(key));
        if (at.isPresent() && other.isPresent()) {
            at.get()
                    .wrong(
                            key + " in a cluster of the stack " + other.get().word(),
                            key + " only with the stack "
                                    + words(stacks.values().stream()
                                            .filter(it -> it.lists().contains(key))
                                            .map(Stack::word)
                                            .toList()));
            return List.of();
        }
        return at.map(it -> it.items(expected)).orElse(List.of());
    }

    private static Application application(Branch at, Map<String, String> names) {
        Fields fields = at.fields("name", "running", "halt", "start");
        return new Application(
                name(fields, "application", names),
                commandLine(fields, "running"),
                commandLine(fields, "halt"),
                commandLine(fields, "start"));
    }

    private static String commandLine(Fields fields, String key) {
        return text(fields, key, Application.EXPECTED_LINE, Application::isLine);
    }

    private static VPool vpool(Branch at, Map<String, String> names) {
        Fields fields = at.fields("name", "mount", "config");
        String name = name(fields, "vPool", names);
        String mount = text(fields, "mount", "an absolute path", it -> it.startsWith("/"));
        String config = text(
                fields,
                "config",
                "an absolute path or a configuration URL such as arakoon://…",
                it -> it.startsWith("/") || it.matches("[a-z][a-z0-9+.-]*://.+"));
        return new VPool(name, mount, config);
    }

    private SshSettings ssh(Branch at) {
        return SshSettings.read(at.fields(SshSettings.KEYS), grammar);
    }

    private void requireOwnAddress(Fields fields, String host, int port) {
        String place = fields.owner().path();
        String endpoint = Address.canonical(host).orElse(host) + " port " + port;
        String other = placesByAddress.putIfAbsent(endpoint, place);
        if (other != null) {
            fields.get("address")
                    .ifPresent(it -> it.wrong(endpoint, "an address and port of its own (also at " + other + ")"));
        }
    }

    /** Two nodes must not share a controller, because its power state and its commands apply to one machine. */
    private void requireOwnController(Fields fields, String controller) {
        String key = controller.toLowerCase(Locale.ROOT).replaceFirst("/+$", "");
        String other = placesByController.putIfAbsent(key, fields.owner().path());
        if (other != null) {
            fields.get("power")
                    .ifPresent(it -> it.wrong(controller, "a controller of its own (also at " + other + ")"));
        }
    }

    private static void requireRole(Fields fields, Optional<Stack> stack, List<Node> nodes) {
        boolean known = !nodes.isEmpty()
                && nodes.stream().noneMatch(node -> node.roles().isEmpty());
        stack.flatMap(Stack::neededRole)
                .filter(needed ->
                        known && nodes.stream().noneMatch(node -> node.roles().contains(needed)))
                .ifPresent(missing -> fields.get("nodes")
                        .ifPresent(it -> it.wrong(
                                "no node with the role " + missing.word(),
                                "at least one %s in the cluster".formatted(missing.word()))));
    }

    /** The members of a list that must be there and must not be empty. */
    private static List<Branch> members(Fields fields, String key, String expected) {
        Optional<Branch> at = fields.require(key, expected);
        List<Branch> members = at.map(it -> it.items(expected)).orElse(List.of());
        if (members.isEmpty()) {
            at.filter(it -> it.node() instanceof SequenceNode).ifPresent(it -> it.wrong("an empty list", expected));
        }
        return members;
    }

    /** Reads a name, and records a fault if it is malformed or a duplicate. */
    private static String name(Fields fields, String what, Map<String, String> taken) {
        Optional<Branch> at = fields.require("name", Names.EXPECTED);
        Optional<String> name = at.flatMap(
                it -> it.read(Names.EXPECTED, text -> Optional.of(text).filter(Names::isName)));
        name.ifPresent(word -> {
            String other = taken.putIfAbsent(word, fields.owner().path());
            if (other != null) {
                at.get().wrong("a name of its own for this " + what + " (also at " + other + ")");
            }
        });
        return name.orElse(UNREAD);
    }

    private static String text(Fields fields, String key, String expected, Predicate<String> sound) {
        return fields.require(key, expected)
                .flatMap(it -> it.read(expected, text -> Optional.of(text).filter(sound)))
                .orElse(UNREAD);
    }

    private static String oneOf(Branch at, List<String> known) {
        Supplier<String> all = () -> known.size() == 1 ? known.get(0) : "one of " + words(known);
        return at.scalar()
                .flatMap(word -> Names.nearest(word, known))
                .map(nearest -> all.get() + " (did you mean " + nearest + "?)")
                .orElseGet(all);
    }

    private static String words(List<String> words) {
        return words.stream().collect(Collectors.joining(", "));
    }
}
