package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Address;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.FactSyntax;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Names;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.VPool;
import io.quiesce.inventory.yaml.Grammar.HostAndPort;
import io.quiesce.inventory.yaml.SshRoutes.NodeRoute;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.stream.Collectors;

/**
 * Reads clusters, nodes, vPools and applications from the YAML tree and records every fault.
 *
 * <p>The result is valid only if no fault was recorded, because placeholders replace unreadable values.
 */
final class InventoryReader {

    static final int MAX_NODES = 20_000;
    static final String UNREAD = "unread";

    private static final String[] CLUSTER_KEYS = {
        "name",
        "stack",
        "ssh",
        "nodes",
        "vpools",
        "applications",
        "facts",
        "schedule",
        "reboot",
        "battery",
        "secrets",
        "approval",
        "silence",
        "tolerated",
        "not-tolerated"
    };
    private static final String[] NODE_KEYS = {
        "name", "address", "roles", "power", "ssh", "user", "port", "identity", "sudo", "facts", "reboot", "silence"
    };

    private final Grammar grammar;
    private final PowerReader power;
    private final SshRoutes routes;
    private final ApprovalReader approvals = new ApprovalReader();
    private final List<String> builtInStacks;
    private final Map<String, Stack> stacks = new LinkedHashMap<>();
    private final Map<String, String> pathsByAddress = new HashMap<>();
    private final Map<String, String> pathsByBmc = new HashMap<>();

    InventoryReader(Grammar grammar, List<Stack> builtInStacks) {
        this.grammar = grammar;
        this.routes = new SshRoutes(grammar);
        this.power = new PowerReader(grammar);
        this.builtInStacks = builtInStacks.stream().map(Stack::id).toList();
        builtInStacks.forEach(stack -> stacks.put(stack.id(), stack));
    }

    Inventory read(YamlValue root) {
        Fields quiesce = root.fields("ssh", "clusters", "sites");
        SshLevel ssh = ssh(quiesce);
        Map<String, String> names = new HashMap<>();
        List<YamlValue> clusters = members(quiesce, "clusters", "a list of at least one cluster");
        if (clusters.stream().mapToInt(InventoryReader::nodeCount).sum() > MAX_NODES) {
            String value = String.format(Locale.ROOT, "more than %,d nodes", MAX_NODES);
            quiesce.reportFault("clusters", value, "no more than that: " + InventoryFile.SPLIT);
            return new Inventory(List.of());
        }
        List<Cluster> read =
                clusters.stream().map(at -> cluster(at, ssh, names)).toList();
        List<Site> sites = new SiteReader(read, names, approvals).read(quiesce);
        return new Inventory(new Inventory.Entries(read, sites, approvals.all()));
    }

    /** Counts a cluster's nodes without reading them, and records no fault. A cluster without any counts as one. */
    private static int nodeCount(YamlValue cluster) {
        Fields fields = new YamlValue(cluster.path(), cluster.node(), new ArrayList<>()).fields(CLUSTER_KEYS);
        return Math.max(1, members(fields, "nodes", "nodes").size());
    }

    private Cluster cluster(YamlValue at, SshLevel above, Map<String, String> names) {
        Fields fields = at.fields(CLUSTER_KEYS);
        String name = name(fields, "cluster", names);
        approvals.read(name, fields);
        Optional<Stack> stack = fields.require("stack", expectedStack()).flatMap(this::stack);
        SshLevel ssh = ssh(fields).withDefaults(above);

        Map<String, List<String>> facts = facts(fields);
        RebootReader reboot = new RebootReader(fields, facts);
        SilenceReader silence = new SilenceReader(fields, facts);
        Map<String, String> nodeNames = new HashMap<>();
        List<Node> nodes = members(fields, "nodes", "a list of at least one node").stream()
                .map(it -> node(it, stack, ssh, nodeNames, reboot, silence))
                .toList();
        stack.flatMap(Stack::neededRole).ifPresent(role -> requireRole(fields, role, nodes));
        List<VPool> vpools = vpools(fields, stack);
        List<Application> applications = applications(fields, new ApplicationReader(nodes, facts));
        Schedule schedule = new ScheduleReader(stack, nodes).read(fields);
        return new Cluster(
                name,
                stack.orElse(Stack.called(UNREAD)),
                nodes,
                vpools,
                applications,
                facts,
                schedule,
                SiteReader.battery(fields),
                SecretReader.readClusterSecrets(fields, grammar),
                WarningNames.ofCluster(fields));
    }

    /** Accepts any stack name, except a misspelt known one or one whose runbook ids could match another stack. */
    private Optional<Stack> stack(YamlValue at) {
        Optional<String> word = at.scalar();
        if (word.isPresent() && stacks.containsKey(word.get())) {
            return word.map(stacks::get);
        }
        Optional<String> meant = word.flatMap(text -> Names.surelyMeant(text, builtInStacks));
        if (meant.isPresent()) {
            at.reportFault("%s (did you mean %s?)".formatted(expectedStack(), meant.get()));
            return Optional.empty();
        }
        return at.text(expectedStack(), Stack::isWord).map(text -> addStack(text, at));
    }

    private Stack addStack(String word, YamlValue at) {
        Stack stack = Stack.called(word);
        Optional<Stack> similar =
                stacks.values().stream().filter(stack::overlaps).findFirst();
        similar.ifPresent(other -> at.reportFault(
                "a word that can be told apart from the stack %s: the ids of runbooks begin with the word and a hyphen"
                        .formatted(other.id())));
        stacks.put(word, stack);
        return stack;
    }

    private String expectedStack() {
        return "%s or another stack, %s".formatted(String.join(", ", stacks.keySet()), Stack.EXPECTED);
    }

    private Node node(
            YamlValue at,
            Optional<Stack> stack,
            SshLevel above,
            Map<String, String> names,
            RebootReader reboot,
            SilenceReader silence) {
        Fields fields = at.fields(NODE_KEYS);
        String name = name(fields, "node", names);
        Optional<HostAndPort> place = fields.readRequired("address", Grammar.PLACE, Grammar::place);
        Set<Role> roles = roles(fields, stack);
        SshLevel written = nodeSsh(fields).withDefaults(above);
        SshLevel ssh = place.map(it -> written.withPortOf(it, fields)).orElse(written);
        Optional<Bmc> control = fields.get("power").flatMap(power::read).map(it -> routes.withManagementHost(it, ssh));
        control.flatMap(Bmc::bmcAddress).ifPresent(bmc -> requireOwnBmc(fields, bmc));
        NodeRoute route = routes.resolve(place.map(HostAndPort::host).orElse(UNREAD), ssh);
        if (place.isPresent() && route.port() != SshLevel.UNREAD_PORT) {
            requireOwnAddress(fields, route);
        }
        Map<String, List<String>> facts = facts(fields);
        return new Node(
                name,
                route.host(),
                Math.max(route.port(), 1),
                roles,
                route.access(),
                control,
                facts,
                reboot.read(fields, name, facts),
                silence.read(fields, name, route.host(), facts));
    }

    /** Merges a node's own SSH keys with its {@code ssh} map. A key in both places is a fault. */
    private SshLevel nodeSsh(Fields fields) {
        SshLevel direct = SshLevel.read(fields, grammar);
        Fields underSsh = fields.under("ssh", SshLevel.KEYS);
        for (String key : List.of("user", "port", "identity", "sudo")) {
            if (underSsh.get(key).isPresent()) {
                fields.reportFault(key, "set both here and under ssh", "one of the two");
            }
        }
        return direct.withDefaults(SshLevel.read(underSsh, grammar));
    }

    private Set<Role> roles(Fields fields, Optional<Stack> stack) {
        Optional<Role> usual = stack.flatMap(Stack::usualRole);
        if (fields.get("roles").isEmpty() && usual.isPresent()) {
            return Set.of(usual.get());
        }
        Collection<Stack> possibleStacks = stack.isPresent() ? List.of(stack.get()) : stacks.values();
        List<String> allowed = possibleStacks.stream()
                .flatMap(possible -> possible.roles().stream())
                .map(Role::word)
                .toList();
        String expected = "a list of at least one " + (allowed.isEmpty() ? "role" : "of " + String.join(", ", allowed));
        Set<Role> roles = new LinkedHashSet<>();
        for (YamlValue item : members(fields, "roles", expected)) {
            Optional<String> word = allowed.isEmpty()
                    ? item.text(Role.EXPECTED, Role::isWord)
                    : item.text(oneOf(item, allowed), allowed::contains);
            word.map(Role::new).ifPresent(roles::add);
        }
        return roles;
    }

    private List<VPool> vpools(Fields fields, Optional<Stack> stack) {
        Map<String, String> names = new HashMap<>();
        return stackSpecificList("vpools", "a list of vPools", fields, stack).stream()
                .map(it -> vpool(it, names))
                .toList();
    }

    private static List<Application> applications(Fields fields, ApplicationReader reader) {
        return fields.get("applications").map(it -> it.items("a list of applications")).orElse(List.of()).stream()
                .map(reader::read)
                .toList();
    }

    private static Map<String, List<String>> facts(Fields fields) {
        Map<String, List<String>> facts = new TreeMap<>();
        fields.get("facts")
                .map(at -> at.entries("a map of names and values, such as pools: [images, backups]"))
                .orElse(Map.of())
                .forEach((name, value) -> {
                    if (FactSyntax.isName(name)) {
                        facts.put(name, values(value));
                    } else {
                        value.reportFault("the name " + YamlValue.quoted(name), FactSyntax.EXPECTED_NAME);
                    }
                });
        return facts;
    }

    private static List<String> values(YamlValue at) {
        return at.oneOrMore(FactSyntax.EXPECTED_VALUE).stream()
                .flatMap(item -> item.text(FactSyntax.EXPECTED_VALUE).stream())
                .toList();
    }

    /** Reads a list that only some stacks allow. Records a fault if the cluster has another stack. */
    private List<YamlValue> stackSpecificList(String key, String expected, Fields fields, Optional<Stack> stack) {
        Optional<YamlValue> at = fields.get(key);
        if (at.isPresent() && stack.isPresent() && !stack.get().lists().contains(key)) {
            String allowing = stacks.values().stream()
                    .filter(other -> other.lists().contains(key))
                    .map(Stack::id)
                    .collect(Collectors.joining(", "));
            String value = key + " in a cluster of the stack " + stack.get().id();
            at.get().reportFault(value, key + " only with the stack " + allowing);
            return List.of();
        }
        return at.map(it -> it.items(expected)).orElse(List.of());
    }

    private static VPool vpool(YamlValue at, Map<String, String> names) {
        Fields fields = at.fields("name", "mount", "config");
        String name = name(fields, "vPool", names);
        String mount = text(fields, "mount", "an absolute path", it -> it.startsWith("/"));
        Predicate<String> isPathOrUrl = it -> it.startsWith("/") || it.matches("[a-z][a-z0-9+.-]*://.+");
        String config =
                text(fields, "config", "an absolute path or a configuration URL such as arakoon://…", isPathOrUrl);
        return new VPool(name, mount, config);
    }

    private SshLevel ssh(Fields fields) {
        return SshLevel.read(fields.under("ssh", SshLevel.KEYS), grammar);
    }

    /** Two networks may use the same address. A jump host and a HostKeyAlias then tell the hosts apart. */
    private void requireOwnAddress(Fields fields, NodeRoute route) {
        String place = fields.owner().path();
        String behind = route.access()
                .jump()
                .filter(any -> route.access().options().hostKeyAlias().isPresent())
                .map(jump -> " behind %s port %d".formatted(jump.host(), jump.port()))
                .orElse("");
        String endpoint = Address.canonical(route.host()).orElse(route.host()) + " port " + route.port() + behind;
        String other = pathsByAddress.putIfAbsent(endpoint, place);
        if (other != null) {
            fields.reportFault("address", endpoint, "a unique address and port (also at " + other + ")");
        }
    }

    /** Two nodes must not share a BMC, because its power state and its commands apply to one host. */
    private void requireOwnBmc(Fields fields, String bmc) {
        String key = bmc.toLowerCase(Locale.ROOT).replaceFirst("/+$", "");
        String other = pathsByBmc.putIfAbsent(key, fields.owner().path());
        if (other != null) {
            fields.reportFault("power", bmc, "a BMC that no other node has (also at " + other + ")");
        }
    }

    private static void requireRole(Fields fields, Role needed, List<Node> nodes) {
        boolean allRolesRead = !nodes.isEmpty()
                && nodes.stream().noneMatch(node -> node.roles().isEmpty());
        if (allRolesRead && nodes.stream().noneMatch(node -> node.roles().contains(needed))) {
            String role = needed.word();
            fields.reportFault(
                    "nodes", "no node with the role " + role, "at least one %s in the cluster".formatted(role));
        }
    }

    /** The members of a list that must be there and must not be empty. */
    private static List<YamlValue> members(Fields fields, String key, String expected) {
        return fields.require(key, expected)
                .map(at -> at.atLeastOneItem(expected))
                .orElse(List.of());
    }

    /** Reads a name, and records a fault if it is malformed or a duplicate. */
    static String name(Fields fields, String what, Map<String, String> taken) {
        Optional<YamlValue> at = fields.require("name", Names.EXPECTED);
        Optional<String> name = at.flatMap(value -> value.text(Names.EXPECTED, Names::isName));
        name.ifPresent(word -> {
            String other = taken.putIfAbsent(word, fields.owner().path());
            if (other != null) {
                at.get().reportFault("a unique name for this " + what + " (also at " + other + ")");
            }
        });
        return name.orElse(UNREAD);
    }

    private static String text(Fields fields, String key, String expected, Predicate<String> isValid) {
        return fields.require(key, expected)
                .flatMap(at -> at.text(expected, isValid))
                .orElse(UNREAD);
    }

    private static String oneOf(YamlValue at, List<String> allowed) {
        String choices = allowed.size() == 1 ? allowed.get(0) : "one of " + String.join(", ", allowed);
        Optional<String> nearest = at.scalar().flatMap(word -> Names.nearest(word, allowed));
        return nearest.isPresent() ? choices + " (did you mean " + nearest.get() + "?)" : choices;
    }
}
