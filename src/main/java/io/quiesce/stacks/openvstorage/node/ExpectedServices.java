package io.quiesce.stacks.openvstorage.node;

import io.quiesce.inventory.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the services that must run on a node, installed or not. A check of the installed units alone would overlook a
 * missing unit. The services of each role are from ovs/lib/setup.py of openvstorage/framework. Pure.
 *
 * <p>An ALBA proxy is expected only where it is installed, because a vPool on S3, Swift or Ceph has none.
 */
public final class ExpectedServices {

    /** Services that never cause a finding, even if they are missing or stopped. */
    static final Set<String> OPTIONAL = Set.of("ovs-openstack-events-consumer");

    /** Omits ovs-volumerouter-consumer (on extras only before 2.7.1) and ovs-support-agent (heartbeats may be off). */
    private static final Set<String> ON_EVERY_FRAMEWORK_NODE = Set.of("ovs-watcher-framework", "ovs-workers");

    private static final Set<String> ON_MASTERS =
            Set.of("ovs-scheduled-tasks", "ovs-webapp-api", "ovs-volumerouter-consumer");
    private static final Pattern OF_BACKEND =
            Pattern.compile("ovs-arakoon-(.+)-(?:abm|nsm_\\d+)|ovs-alba-(?:maintenance|rebalancer)_(.+)");
    private static final String PROXY = "ovs-albaproxy_";

    private ExpectedServices() {}

    /**
     * Returns the services that a node must run, in repair order. They follow from its role and the vPools it serves.
     * Every installed unit of an Arakoon cluster, a watcher, a vPool, ALBA or the framework counts too.
     *
     * @param backends the names of the cluster's ALBA backends, see {@link #backends}
     * @param frameworkConfiguration the configuration, merged from all masters
     */
    public static List<String> listFor(
            NodeFacts facts,
            Collection<String> vpools,
            Set<String> backends,
            FrameworkConfiguration frameworkConfiguration) {
        Set<String> expected = new TreeSet<>();
        facts.role().ifPresent(role -> expected.addAll(requiredByRole(facts, role, backends, frameworkConfiguration)));
        servedVPools(facts, vpools).forEach(vpool -> expected.addAll(requiredByVPool(vpool)));
        facts.services().stream()
                .map(ServiceUnit::name)
                .filter(ExpectedServices::mustRunIfInstalled)
                .forEach(expected::add);
        expected.removeAll(OPTIONAL);
        expected.removeAll(frameworkConfiguration.outside());
        return expected.stream()
                .sorted(Comparator.comparing(Layer::of).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private static boolean mustRunIfInstalled(String service) {
        return Layer.of(service) != Layer.DEPENDANT
                || Layer.BEHIND_FRAMEWORK.contains(service)
                || service.equals("ovs-support-agent");
    }

    private static Set<String> requiredByRole(
            NodeFacts facts, Role role, Set<String> backends, FrameworkConfiguration frameworkConfiguration) {
        if (role.equals(OpenVStorage.BACKEND)) {
            return requiredOnBackendNode(facts);
        }
        Set<String> expected = new TreeSet<>(ON_EVERY_FRAMEWORK_NODE);
        boolean hasStore = facts.era() == ReleaseEra.CONFIG_STORE && !facts.hasEtcd();
        if (hasStore) {
            expected.add("ovs-watcher-config");
        }
        if (role.equals(OpenVStorage.MASTER)) {
            expected.addAll(Daemons.NAMES);
            expected.addAll(ON_MASTERS);
            expected.addAll(
                    frameworkConfiguration.isKnown()
                            ? members(facts, frameworkConfiguration)
                            : usualMembers(hasStore, backends));
            if (facts.era() == ReleaseEra.CONFIG_FILES) {
                expected.add("ovs-snmp");
                // later releases may run these on storage nodes, so they are expected only where installed
                backends.forEach(backend ->
                        expected.addAll(List.of("ovs-alba-maintenance_" + backend, "ovs-alba-rebalancer_" + backend)));
            }
        }
        return expected;
    }

    /** Returns the units of the Arakoon members that the configuration places on the node. */
    private static List<String> members(NodeFacts facts, FrameworkConfiguration frameworkConfiguration) {
        return frameworkConfiguration.clusters().entrySet().stream()
                .filter(cluster -> cluster.getValue().stream().anyMatch(peer -> peer.runsOn(facts)))
                .map(cluster -> Arakoon.UNIT + cluster.getKey())
                .toList();
    }

    /** Returns a master's usual Arakoon units. This is the fallback if no node could read the configuration. */
    private static List<String> usualMembers(boolean hasStore, Set<String> backends) {
        List<String> members = new ArrayList<>(List.of(Arakoon.UNIT + "ovsdb", Arakoon.UNIT + "voldrv"));
        if (hasStore) {
            members.add(Arakoon.UNIT + Arakoon.STORE);
        }
        backends.forEach(
                backend -> members.addAll(List.of(Arakoon.UNIT + backend + "-abm", Arakoon.UNIT + backend + "-nsm_0")));
        return members;
    }

    private static Set<String> requiredOnBackendNode(NodeFacts facts) {
        return switch (facts.era()) {
            case CONFIG_FILES -> Set.of("alba-asdmanager");
            case CONFIG_STORE -> Set.of("asd-watcher", "asd-manager");
            case UNKNOWN -> Set.of();
        };
    }

    private static List<String> requiredByVPool(String vpool) {
        return List.of("ovs-watcher-volumedriver", "ovs-volumedriver_" + vpool, "ovs-dtl_" + vpool);
    }

    /** Returns the vPools with any unit or a mount on the node. One missing unit therefore cannot hide a vPool. */
    public static Set<String> servedVPools(NodeFacts facts, Collection<String> vpools) {
        Set<String> served = new TreeSet<>();
        for (String vpool : vpools) {
            boolean hasUnit = facts.services().stream()
                    .anyMatch(unit -> unit.name().equals("ovs-volumedriver_" + vpool)
                            || unit.name().equals("ovs-dtl_" + vpool)
                            || isProxyOf(unit.name(), vpool, vpools));
            MountStatus mount = facts.vpools().getOrDefault(vpool, MountStatus.NOT_MOUNTED);
            if (hasUnit || mount == MountStatus.MOUNTED || mount == MountStatus.STALE) {
                served.add(vpool);
            }
        }
        return served;
    }

    /** Returns the ALBA backends that occur in the unit names of these nodes. */
    public static Set<String> backends(Collection<NodeFacts> nodes) {
        Set<String> backends = new TreeSet<>();
        for (NodeFacts facts : nodes) {
            for (ServiceUnit service : facts.services()) {
                Matcher matcher = OF_BACKEND.matcher(service.name());
                if (matcher.matches()) {
                    backends.add(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
                }
            }
        }
        return backends;
    }

    /** Early releases have one proxy without a number; {@code vp_1} may then be the whole name of another vPool. */
    private static boolean isProxyOf(String service, String vpool, Collection<String> vpools) {
        if (!service.startsWith(PROXY)) {
            return false;
        }
        String rest = service.substring(PROXY.length());
        return rest.equals(vpool)
                || (!vpools.contains(rest) && vpoolOfProxy(service).equals(vpool));
    }

    /** Returns {@code vp1} for both {@code ovs-albaproxy_vp1} and {@code ovs-albaproxy_vp1_0}. */
    static String vpoolOfProxy(String proxy) {
        return proxy.substring(PROXY.length()).replaceFirst("_\\d+$", "");
    }
}
