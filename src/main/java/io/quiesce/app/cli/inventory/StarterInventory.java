package io.quiesce.app.cli.inventory;

import static io.quiesce.app.cli.inventory.ImportedInventory.flow;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The text of a first inventory, with the most common further keys as comments. Pure. */
record StarterInventory(
        String stack, String cluster, List<HostArgument> hosts, Optional<String> user, Optional<String> sshConfig) {

    private static final String TEMPLATE = """
            # The clusters that Quiesce maintains. After each edit, run: quiesce check
            # The manual lists every key in docs/reference/inventory.md. For this stack, see %s.
            quiesce:
              # How to log in. A cluster or a node can override these keys in its own ssh map.
              ssh:
                %s
                %s
                %s
                # identity: ~/.ssh/id_ed25519
                # known-hosts: ~/.ssh/known_hosts
                # jump: ops@bastion.example.org
              clusters:
                - name: %s
                  stack: %s
                  # %s
                  # To have a node powered on through its BMC, add a key like this to it:
                  #   power: { redfish: { url: "https://192.0.2.11", user: admin, password-file: bmc.pw } }
                  nodes:
            %s%s
                  # Applications are stopped in this order before maintenance, and started in reverse order.
                  # applications:
                  #   - name: shop
                  #     running: systemctl --quiet is-active shop
                  #     halt: systemctl stop shop
                  #     start: systemctl start shop

                  # Check the cluster's health at this interval.
                  # schedule: { state: 5m }
            """;

    private static final String VPOOLS = """

                  # List every vPool. Its config is what you would pass to LocalStorageRouterClient.
                  # vpools:
                  #   - name: vpool1
                  #     mount: /mnt/vpool1
                  #     config: /opt/OpenvStorage/config/storagedriver/storagedriver/vpool1.json
            """;

    /** @param assumedRoles for a host without roles; the stack's plans compare roles with what the hosts run */
    private record Guide(String chapter, String aboutNodes, List<String> assumedRoles) {}

    private Guide guide() {
        String others = "docs/stacks/other-stacks.md";
        return switch (stack) {
            case "ceph" ->
                new Guide(
                        "docs/stacks/ceph.md",
                        "Name each host as 'ceph node ls' does. Roles: %s."
                                .formatted(
                                        String.join(", ", ShippedRoles.of(stack).known())),
                        ShippedRoles.of(stack).needed());
            case "open-vstorage" ->
                new Guide(
                        "docs/stacks/open-vstorage.md",
                        "Roles: master (Arakoon and RabbitMQ), extra (any other storage router), backend (disks).",
                        List.of("master"));
            case "vxvm" -> new Guide("docs/stacks/veritas.md", "List every member, without roles.", List.of());
            case "patroni" -> new Guide(others, "Give a host that runs only etcd the role etcd-only.", List.of());
            case "hosts", "pacemaker" -> new Guide(others, "List every host of the cluster.", List.of());
            default -> new Guide("docs/scripts.md", "List every host, with the roles that you need.", List.of());
        };
    }

    String yaml() {
        // an ssh_config may name the user, and a key of the inventory would override it
        Optional<String> login = sshConfig.isPresent() ? user : Optional.of(user.orElse("root"));
        return TEMPLATE.formatted(
                guide().chapter(),
                sshConfig.map(file -> "config: " + flow(file)).orElse("# config: ~/.ssh/config"),
                login.map(name -> "user: " + flow(name)).orElse("# user: ops"),
                user.orElse("root").equals("root") ? "# sudo: true" : "sudo: true",
                flow(cluster),
                flow(stack),
                guide().aboutNodes(),
                hosts.stream().map(this::nodeLine).collect(Collectors.joining()),
                hasVPools() ? VPOOLS : "");
    }

    /** Returns what the user must still look at. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        String assumed = hosts.stream()
                .filter(this::hasAssumedRoles)
                .map(HostArgument::name)
                .collect(Collectors.joining(", "));
        if (!assumed.isEmpty()) {
            warnings.add("The roles %s are assumed for %s. Check them in the file."
                    .formatted(guide().assumedRoles(), assumed));
        }
        if (hasVPools()) {
            warnings.add("No vPool is listed yet. Add each one under vpools before the first run.");
        }
        return warnings;
    }

    private String nodeLine(HostArgument host) {
        Map<String, Object> node = new LinkedHashMap<>();
        node.put("name", host.name());
        node.put("address", host.address());
        List<String> roles = host.roles().isEmpty() ? guide().assumedRoles() : host.roles();
        if (!roles.isEmpty()) {
            node.put("roles", roles);
        }
        return "        - " + flow(node) + (hasAssumedRoles(host) ? "  # assumed roles: check them\n" : "\n");
    }

    private boolean hasAssumedRoles(HostArgument host) {
        return host.roles().isEmpty() && !guide().assumedRoles().isEmpty();
    }

    private boolean hasVPools() {
        return stack.equals("open-vstorage");
    }
}
