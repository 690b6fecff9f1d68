package io.quiesce.record.mask;

import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshOptions;
import io.quiesce.inventory.VPool;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Adds everything that an inventory names to the names to mask. */
public final class InventoryNames {

    private final MaskedNames names;

    public InventoryNames(MaskedNames names) {
        this.names = names;
    }

    /** Covers all clusters, because the hosts of one are often clients of another. */
    public void add(Inventory.Entries inventory) {
        inventory.clusters().forEach(cluster -> cluster.nodeNames().forEach(names::addHost));
        inventory.clusters().forEach(this::addCluster);
        inventory.sites().forEach(site -> names.add("cluster", site.name()));
        inventory.approvals().values().forEach(keys -> addValues("group", keys.groups()));
    }

    private void addCluster(Cluster cluster) {
        names.add("cluster", cluster.name());
        for (VPool vpool : cluster.vpools()) {
            names.add("vpool", vpool.name());
            if (!vpool.mount().endsWith("/" + vpool.name())) {
                names.add("/path", vpool.mount());
            }
        }
        cluster.applications().forEach(application -> names.add("application", application.name()));
        cluster.nodes().forEach(this::addNode);
        cluster.secrets().forEach((name, source) -> {
            names.add("name", name);
            addSource(source);
        });
        addValues("value", cluster.facts());
    }

    private void addNode(Node node) {
        names.addHost(node.address());
        names.add("login", node.ssh().user());
        addOptions(node.ssh().options());
        node.ssh().jump().ifPresent(this::addJumpHost);
        node.power().ifPresent(this::addBmc);
        addValues("value", node.facts());
    }

    private void addBmc(Bmc power) {
        if (power instanceof Bmc.Redfish redfish) {
            addEndpoint(redfish.url().getAuthority());
            names.add("login", redfish.user());
            redfish.system().ifPresent(system -> names.add("name", system));
            redfish.certificate().ifPresent(this::addPath);
            addSource(redfish.password());
        } else if (power instanceof Bmc.Ipmi ipmi) {
            addEndpoint(ipmi.address());
            names.add("login", ipmi.user());
            ipmi.through().ifPresent(this::addJumpHost);
            addSource(ipmi.password());
        } else if (power instanceof Bmc.WakeOnLan wake) {
            names.addHost(wake.broadcast());
        }
    }

    private void addEndpoint(String endpoint) {
        names.addHost(endpoint.replaceFirst("^(?:\\[(.*)]|([^:]*))(?::\\d+)?$", "$1$2"));
    }

    private void addJumpHost(JumpHost jump) {
        names.addHost(jump.host());
        names.add("login", jump.user());
        jump.options().ifPresent(this::addOptions);
        jump.via().ifPresent(this::addJumpHost);
    }

    private void addOptions(SshOptions options) {
        options.hostKeyAlias().ifPresent(names::addHost);
        options.knownHosts().forEach(this::addPath);
        options.keys().identities().forEach(this::addPath);
        options.keys().certificates().forEach(this::addPath);
        options.keys().passphrase().ifPresent(this::addSource);
    }

    private void addSource(SecretSource source) {
        if (source instanceof SecretSource.SecretFile file) {
            addPath(file.file());
        } else if (source instanceof SecretSource.SecretVariable variable) {
            names.add("name", variable.name());
        }
    }

    private void addPath(Path path) {
        if (!path.startsWith("/dev")) {
            names.add("/path", path.toString());
        }
    }

    private void addValues(String kind, Map<?, List<String>> lists) {
        lists.values().stream().flatMap(List::stream).sorted().forEach(value -> names.add(kind, value));
    }
}
