package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.CliException;
import io.quiesce.inventory.Address;
import io.quiesce.inventory.yaml.InventoryFile;
import java.util.List;

/**
 * A host as {@code init} takes it: {@code [NAME=]HOST[:PORT][=ROLE,ROLE]}.
 *
 * @param name the node's name in the inventory
 * @param address the host with its port, as typed
 * @param isNamed whether the user chose the name
 */
record HostArgument(String name, String address, List<String> roles, boolean isNamed) {

    /** Nodes get the short host names. If two of those are equal, they are named by their full addresses. */
    static List<HostArgument> parseAll(List<String> arguments) {
        List<HostArgument> hosts = arguments.stream().map(HostArgument::parse).toList();
        if (hosts.stream().map(HostArgument::name).distinct().count() == hosts.size()) {
            return hosts;
        }
        return hosts.stream()
                .map(host ->
                        host.isNamed ? host : new HostArgument(toName(host.address), host.address, host.roles, false))
                .toList();
    }

    private static HostArgument parse(String argument) {
        String[] named = argument.split("=", 2);
        // a list of roles has no colon and no further '='; a role with a dot is far rarer than an address
        boolean isNamed = named.length == 2 && named[1].matches(".*[.:=].*");
        String[] parts = isNamed ? named[1].split("=", 2) : named;
        String host = InventoryFile.findHost(parts[0])
                .orElseThrow(() -> CliException.usage(("The host is '%s', expected a name or address such as node1,"
                                + " 10.0.0.11:2222, node1=10.0.0.11 or node1=mon,osd. Separate hosts with spaces, and name the user with --user.")
                        .formatted(argument)));
        String name = Address.isIpv4(host) || host.contains(":") ? toName(host) : host.replaceFirst("\\..*", "");
        return new HostArgument(
                isNamed ? named[0] : name,
                parts[0],
                parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)),
                isNamed);
    }

    private static String toName(String address) {
        return address.replaceAll("[^\\w.-]+", "-").replaceAll("^-|-$", "");
    }
}
