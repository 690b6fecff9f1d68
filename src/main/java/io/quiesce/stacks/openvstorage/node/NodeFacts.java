package io.quiesce.stacks.openvstorage.node;

import io.quiesce.inventory.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The identity and state of one node, as the node itself just reported them.
 *
 * @param machineId {@code /etc/openvstorage_id}, or else {@code /etc/machine-id}; empty if neither could be read
 * @param osId {@code /etc/machine-id}, if there is one
 * @param hostname the output of {@code hostname}; empty if that command failed
 * @param role its role, read from its configuration or its units, never from its place in a list
 * @param roleSource tells the operator where the role was read
 * @param services the units of Open vStorage and ALBA, without those of Open vSwitch
 * @param skew the minimum offset of its clock from ours; zero if its time lies between the command's start and end
 * @param rootFreePercent the free space on the root file system, 0 to 100
 * @param vpools for each vPool asked for, whether it is mounted
 * @param up how long ago it booted; empty if the uptime could not be read
 * @param framework the configuration, if the node is a master and was asked for it
 * @param unreadable why a fact is missing, by probe. Such a fact holds up only the decisions that need it
 */
public record NodeFacts(
        Optional<String> machineId,
        Optional<String> osId,
        String hostname,
        Init init,
        ReleaseEra era,
        Optional<Role> role,
        String roleSource,
        List<ServiceUnit> services,
        Optional<Duration> skew,
        Optional<Integer> rootFreePercent,
        Map<String, MountStatus> vpools,
        Optional<Duration> up,
        FrameworkConfiguration framework,
        Map<String, String> unreadable) {

    /** Below this much free space on the root file system an operator is told. */
    public static final int ROOT_FREE_PERCENT = 10;

    public static final String RABBITMQ_SERVICE = "rabbitmq-server";

    static final String VOLUMEDRIVER = "ovs-volumedriver_";

    public NodeFacts {
        services = List.copyOf(services);
        vpools = Map.copyOf(vpools);
        unreadable = Map.copyOf(unreadable);
    }

    public enum Init {
        UPSTART,
        SYSTEMD
    }

    public NodeFacts with(
            Map<String, MountStatus> mounts, FrameworkConfiguration configuration, UnreadableProbes more) {
        Map<String, String> reasons = new TreeMap<>(unreadable);
        reasons.putAll(more.reasons());
        return new NodeFacts(
                machineId,
                osId,
                hostname,
                init,
                era,
                role,
                roleSource,
                services,
                skew,
                rootFreePercent,
                mounts,
                up,
                configuration,
                reasons);
    }

    public boolean hasRole(Role wanted) {
        return role.equals(Optional.of(wanted));
    }

    public boolean isMaster() {
        return hasRole(OpenVStorage.MASTER);
    }

    public boolean runs(String unit) {
        return service(unit).filter(ServiceUnit::running).isPresent();
    }

    /** Releases 2.7.0 to 2.7.2 keep their configuration in etcd. */
    public boolean hasEtcd() {
        return service("ovs-etcd-config").isPresent();
    }

    /** Whether the node should run a RabbitMQ broker. Each master does, unless the cluster uses an external one. */
    public boolean hasBroker() {
        return isMaster() && !framework.outside().contains(RABBITMQ_SERVICE);
    }

    /** Whether the node is meant to run this vPool's volumedriver. */
    public boolean serves(String vpool) {
        return service(VOLUMEDRIVER + vpool).isPresent();
    }

    /** The vPools whose volumedriver the node is meant to run, by name. */
    public List<String> servedVPools() {
        return withPrefix(VOLUMEDRIVER);
    }

    public Optional<ServiceUnit> service(String name) {
        return services.stream().filter(unit -> unit.name().equals(name)).findFirst();
    }

    /** The Arakoon clusters that have a member here, by name: {@code ovsdb}, {@code voldrv}, {@code <backend>-abm} … */
    public List<String> arakoonClusters() {
        return withPrefix(Arakoon.UNIT);
    }

    private List<String> withPrefix(String prefix) {
        return services.stream()
                .map(ServiceUnit::name)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .sorted()
                .toList();
    }
}
