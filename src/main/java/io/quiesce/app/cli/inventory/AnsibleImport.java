package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.inventory.HostVariables.NotPortableException;
import io.quiesce.app.cli.inventory.ImportedInventory.ImportedCluster;
import io.quiesce.app.cli.inventory.ImportedInventory.ImportedNode;
import io.quiesce.app.cli.inventory.Omission.Kind;
import io.quiesce.inventory.Address;
import io.quiesce.inventory.Names;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.runbooks.folder.RunbookFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns Ansible's groups into clusters, and its hosts into nodes. A host whose address or route is uncertain is left
 * out, because a guess could lead to another host.
 */
final class AnsibleImport {

    private static final Set<String> OVER_SSH = Set.of("ssh", "smart", "paramiko", "paramiko_ssh");
    private static final Set<String> ANSIBLE_ITSELF = Set.of("localhost", "127.0.0.1", "::1");

    /** The group of the database hosts in Autobase, whose etcd and load balancers may have hosts of their own. */
    private static final String PATRONI_MEMBERS = "postgres_cluster";

    /**
     * What the user has chosen.
     *
     * @param stacks the stack of each group that becomes a cluster
     * @param roles the role of a group, where it differs from the group's name
     * @param facts the variables that become facts
     * @param paths rewrites a path for the inventory's folder
     */
    record Choices(
            Map<String, Stack> stacks,
            Map<String, String> roles,
            List<String> facts,
            Optional<String> sshConfig,
            UnaryOperator<String> paths) {}

    private record Cause(Kind kind, String what) {}

    private final AnsibleList list;
    private final Choices choices;
    private final Map<Cause, List<String>> omitted = new LinkedHashMap<>();
    private final Map<String, String> clusterOfHost = new HashMap<>();
    private final Map<String, Map<String, String>> usualRoles = new HashMap<>();

    private AnsibleImport(AnsibleList list, Choices choices) {
        this.list = list;
        this.choices = choices;
    }

    static ImportedInventory convert(AnsibleList list, Choices choices) {
        return new AnsibleImport(list, choices).inventory();
    }

    private ImportedInventory inventory() {
        List<ImportedCluster> clusters = new ArrayList<>();
        choices.stacks().forEach((group, stack) -> {
            List<ImportedNode> nodes = list.hosts(group).stream()
                    .flatMap(host -> nodeUnlessOmitted(host, group, stack).stream())
                    .toList();
            if (!nodes.isEmpty()) {
                clusters.add(new ImportedCluster(group, stack.id(), nodes));
            }
        });
        list.hosts(AnsibleList.ALL).stream()
                .filter(host -> !clusterOfHost.containsKey(host))
                .forEach(host -> omit(host, Kind.OTHER_HOST, "it is in none of the chosen groups"));
        return new ImportedInventory(
                clusters,
                omitted.entrySet().stream()
                        .map(entry -> new Omission(
                                entry.getKey().kind(), entry.getKey().what(), entry.getValue()))
                        .sorted(Comparator.comparing(Omission::kind))
                        .toList());
    }

    private Optional<ImportedNode> nodeUnlessOmitted(String host, String group, Stack stack) {
        HostVariables variables = list.variables(host);
        String earlier = clusterOfHost.putIfAbsent(host, group);
        try {
            if (earlier != null) {
                throw new NotPortableException(
                        "it is in both %s and %s, and was assigned to the first".formatted(earlier, group));
            }
            String connection = shortName(variables.text("ansible_connection").orElse("ssh"));
            if (connection.equals("local") && !ANSIBLE_ITSELF.contains(host)) {
                throw new NotPortableException("Ansible runs on it, and needs no SSH to reach it");
            }
            if (!OVER_SSH.contains(connection)) {
                omit(host, Kind.OTHER_HOST, "ansible_connection is not SSH");
                return Optional.empty();
            }
            return Optional.of(node(host, variables, roles(host, group, stack)));
        } catch (NotPortableException uncertain) {
            omit(host, Kind.MISSING_HOST, String.valueOf(uncertain.getMessage()));
            return Optional.empty();
        }
    }

    private ImportedNode node(String host, HostVariables variables, List<String> roles) {
        String address = variables.text("ansible_ssh_host", "ansible_host").orElse(host);
        if (Address.canonical(address).isEmpty()) {
            throw new NotPortableException("its address is neither a host name nor an IP address");
        }
        // a host may be named by its IPv6 address
        String name = host.replace(':', '-').replaceFirst("^-", "0-");
        if (!Names.isName(name)) {
            throw new NotPortableException("its name is not " + Names.EXPECTED);
        }
        Map<String, Object> ssh = ssh(host, variables);
        Map<String, Object> facts = new LinkedHashMap<>();
        for (String fact : choices.facts()) {
            optional(host, () -> variables.text(fact)).ifPresent(value -> facts.put(fact, value));
        }
        variables
                .unread()
                .forEach(variable -> omit(host, variables.isSecret(variable) ? Kind.SECRET : Kind.VARIABLE, variable));
        return new ImportedNode(name, address, roles, ssh, facts);
    }

    private Map<String, Object> ssh(String host, HostVariables variables) {
        if (!variables.text("ansible_ssh_executable").orElse("ssh").matches("(.*/)?ssh")
                || variables.text("ansible_paramiko_proxy_command").isPresent()) {
            throw new NotPortableException("Ansible reaches it through a custom SSH program");
        }
        SshArguments arguments = new SshArguments(
                Stream.of("ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args")
                        .flatMap(name -> variables.text(name).stream())
                        .collect(Collectors.joining(" ")),
                choices.paths());
        Map<String, Object> ssh = new LinkedHashMap<>(arguments.settings());
        choices.sshConfig().map(choices.paths()).ifPresent(file -> {
            // in another file, the same alias may stand for another host
            if (!file.equals(ssh.computeIfAbsent("config", key -> file))) {
                omit(host, Kind.SETTING, "--ssh-config, since the SSH arguments name another file");
            }
        });
        variables.text("ansible_ssh_port", "ansible_port").ifPresent(port -> ssh.put("port", port));
        arguments.dropped().forEach(option -> omit(host, Kind.SETTING, "the SSH option " + option));
        optional(host, () -> variables.text("ansible_ssh_user", "ansible_user"))
                .ifPresent(user -> ssh.put("user", user));
        optional(host, () -> variables.text("ansible_ssh_private_key_file", "ansible_private_key_file"))
                .ifPresent(file -> ssh.put("identity", choices.paths().apply(file)));
        // ssh takes the first value, and Ansible puts ssh_args before its variables, and the other arguments after them
        Map<String, Object> first =
                new SshArguments(variables.text("ansible_ssh_args").orElse(""), choices.paths()).settings();
        Stream.of("port", "user", "identity").filter(first::containsKey).forEach(key -> ssh.put(key, first.get(key)));
        optional(host, () -> sudo(variables)).ifPresent(sudo -> ssh.put("sudo", sudo));
        if (!ssh.containsKey("user") && !ssh.containsKey("config")) {
            omit(host, Kind.SETTING, "no user is known, so Quiesce logs in as root");
        }
        return ssh;
    }

    private static String shortName(String plugin) {
        return plugin.replaceFirst("^ansible\\.(builtin|legacy)\\.", "");
    }

    private static Optional<Boolean> sudo(HostVariables variables) {
        Optional<Boolean> become = variables.flag("ansible_become");
        String method = variables.text("ansible_become_method").orElse("sudo");
        String user = variables.text("ansible_become_user").orElse("root");
        if (become.orElse(false) && !(shortName(method).equals("sudo") && user.equals("root"))) {
            throw new NotPortableException("ansible_become is not sudo to root");
        }
        return become;
    }

    private static Map<String, String> usualRolesOf(String stack) {
        String file = "scripts/%s/stack.yml".formatted(stack);
        return StackFile.read(RunbookFiles.scriptsInJar().getOrDefault(file, ""))
                .groups();
    }

    /**
     * Turns the host's groups into roles. Skips the cluster's own group and larger groups that contain it, unless the
     * user or the stack maps them to a role.
     */
    private List<String> roles(String host, String cluster, Stack stack) {
        Map<String, String> usual = usualRoles.computeIfAbsent(stack.id(), AnsibleImport::usualRolesOf);
        List<String> roles = new ArrayList<>();
        for (String group : list.groupsOf(host)) {
            String named = choices.roles().getOrDefault(group, usual.get(group));
            String role = named == null ? group : named;
            boolean isAround = list.hosts(group).size() > list.hosts(cluster).size()
                    && list.hosts(group).containsAll(list.hosts(cluster));
            if ((group.equals(cluster) || isAround) && named == null) {
                continue;
            }
            if (Role.isWord(role) && (stack.roles().isEmpty() || stack.roles().contains(new Role(role)))) {
                roles.add(role);
            } else {
                omit(host, Kind.SETTING, "the group %s is not a role of %s; see --role".formatted(group, stack.id()));
            }
        }
        if (!usual.isEmpty() && Collections.disjoint(roles, usual.values())) {
            String expected = String.join(", ", new LinkedHashSet<>(usual.values()));
            String own = roles.isEmpty() ? "no role" : "only " + String.join(", ", roles);
            omit(
                    host,
                    Kind.IGNORED_HOST,
                    "%s, but the runbooks of %s know %s; see --role".formatted(own, stack.id(), expected));
        }
        if (stack.id().equals("patroni") && isBesidePatroni(host) && !roles.contains("etcd-only")) {
            omit(
                    host,
                    Kind.IGNORED_HOST,
                    "etcd-only if they run etcd, or else remove them. Outside %s, they would look like dead members"
                            .formatted(PATRONI_MEMBERS));
        }
        roles.stream()
                .filter(role -> !usual.isEmpty() && !usual.containsValue(role))
                .forEach(role -> omit(host, Kind.UNUSED_ROLE, role));
        return roles.stream().distinct().toList();
    }

    private boolean isBesidePatroni(String host) {
        List<String> members = list.hosts(AnsibleList.ALL).stream()
                .filter(each -> list.groupsOf(each).contains(PATRONI_MEMBERS))
                .toList();
        return !members.isEmpty() && !members.contains(host);
    }

    private <T> Optional<T> optional(String host, Supplier<Optional<T>> setting) {
        try {
            return setting.get();
        } catch (NotPortableException unusable) {
            omit(host, Kind.SETTING, String.valueOf(unusable.getMessage()));
            return Optional.empty();
        }
    }

    private void omit(String host, Kind kind, String what) {
        List<String> hosts = omitted.computeIfAbsent(new Cause(kind, what), cause -> new ArrayList<>());
        if (hosts.isEmpty() || !hosts.getLast().equals(host)) {
            hosts.add(host);
        }
    }
}
