package io.quiesce.app.cli.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.CliException;
import io.quiesce.core.basics.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The output of {@code ansible-inventory --list}. Ansible has merged the variables of groups into those of hosts. */
final class AnsibleList {

    static final String ALL = "all";
    private static final String META = "_meta";

    private final JsonNode root;

    /** The hosts of each group, with those of its children, in Ansible's order. */
    private final Map<String, Set<String>> members = new LinkedHashMap<>();

    private AnsibleList(JsonNode root) {
        this.root = root;
        root.fieldNames().forEachRemaining(group -> members.put(group, hostsBelow(group)));
        members.remove(META);
    }

    /** @throws CliException if the text is something else, or has no host */
    static AnsibleList parse(String text) {
        if (text.isBlank()) {
            throw CliException.fault("The input is empty, expected the JSON of 'ansible-inventory --list'.");
        }
        Json.malformation(text).ifPresent(where -> {
            throw CliException.fault(
                    ("The input is not the JSON of 'ansible-inventory --list': it is broken at %s. For a file such as"
                                    + " hosts.ini, run: ansible-inventory -i hosts.ini --list | quiesce inventory import")
                            .formatted(where));
        });
        JsonNode root = Json.parse(text)
                .filter(json -> json.path(META).path("hostvars").isObject() && json.has(ALL))
                .orElseThrow(() -> CliException.fault(
                        "The input is not the JSON of 'ansible-inventory --list': expected _meta.hostvars and all."));
        AnsibleList list = new AnsibleList(root);
        if (list.hosts(ALL).isEmpty()) {
            throw CliException.fault(
                    "The input has no host. Ansible prints this also when it cannot find or parse its inventory.");
        }
        if (list.groups().stream().anyMatch(group -> root.path(group).has("vars"))) {
            throw CliException.fault("The input lists group variables separately. Run Ansible without --export.");
        }
        return list;
    }

    Set<String> groups() {
        return members.keySet();
    }

    Set<String> hosts(String group) {
        return members.getOrDefault(group, Set.of());
    }

    /** Returns the groups of a host, without those that Ansible makes by itself. */
    List<String> groupsOf(String host) {
        return groups().stream()
                .filter(group -> !group.equals(ALL) && !group.equals("ungrouped"))
                .filter(group -> hosts(group).contains(host))
                .toList();
    }

    /** Returns the names of all variables that some host has. */
    Set<String> variableNames() {
        Set<String> names = new HashSet<>();
        root.path(META).path("hostvars").forEach(host -> host.fieldNames().forEachRemaining(names::add));
        return names;
    }

    HostVariables variables(String host) {
        return new HostVariables(host, root.path(META).path("hostvars").path(host));
    }

    private Set<String> hostsBelow(String top) {
        Set<String> hosts = new LinkedHashSet<>();
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(top));
        while (!open.isEmpty()) {
            String group = open.remove();
            if (seen.add(group)) {
                root.path(group).path("hosts").forEach(host -> hosts.add(HostVariables.literal(host)));
                root.path(group).path("children").forEach(child -> open.add(HostVariables.literal(child)));
            }
        }
        return hosts;
    }
}
