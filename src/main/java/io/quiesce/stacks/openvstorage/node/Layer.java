package io.quiesce.stacks.openvstorage.node;

import java.util.Optional;
import java.util.Set;

/**
 * Groups of services in repair order: each layer needs the layers before it. Sources: shutdownrestart.md of
 * openvstorage/ovs-documentation and docs/watchers.md of openvstorage/framework.
 */
public enum Layer {
    /** nginx, memcached, RabbitMQ. */
    FOUNDATION,
    /** The Arakoon clusters, or the etcd of early releases in their place. */
    ARAKOON,
    /** The watchers, which hold other services back until the masters are usable. */
    WATCHER,
    /** The services that wait for the framework's watcher, and all services of no other layer. */
    DEPENDANT,
    /** Volumedriver, DTL and ALBA proxy of a vPool. */
    VPOOL,
    /** ALBA: ASDs, their manager, maintenance. */
    BACKEND;

    /** The services that start once the framework's watcher has started. They must not be started by hand earlier. */
    static final Set<String> BEHIND_FRAMEWORK =
            Set.of("ovs-workers", "ovs-volumerouter-consumer", "ovs-scheduled-tasks", "ovs-webapp-api", "ovs-snmp");

    public static Layer of(String service) {
        if (Daemons.NAMES.contains(service)) {
            return FOUNDATION;
        }
        if (service.startsWith(Arakoon.UNIT) || service.equals("ovs-etcd-config")) {
            return ARAKOON;
        }
        if (service.startsWith("ovs-watcher-")) {
            return WATCHER;
        }
        if (service.startsWith("ovs-volumedriver_")
                || service.startsWith("ovs-dtl_")
                || service.startsWith("ovs-albaproxy_")) {
            return VPOOL;
        }
        return service.startsWith("alba-") || service.startsWith("asd-") || service.startsWith("ovs-alba-")
                ? BACKEND
                : DEPENDANT;
    }

    /** Returns the service that must run on the same node before this one is started; empty if there is none. */
    public static Optional<String> prerequisiteOf(String service) {
        if (BEHIND_FRAMEWORK.contains(service)) {
            return Optional.of("ovs-watcher-framework");
        }
        if (service.startsWith("ovs-albaproxy_")) {
            return Optional.of("ovs-volumedriver_" + ExpectedServices.vpoolOfProxy(service));
        }
        if (service.startsWith("ovs-volumedriver_") || service.startsWith("ovs-dtl_")) {
            return Optional.of("ovs-watcher-volumedriver");
        }
        boolean needsStore = service.startsWith(Arakoon.UNIT) && !service.equals("ovs-arakoon-config");
        if (needsStore || service.equals("ovs-watcher-framework") || service.equals("ovs-watcher-volumedriver")) {
            return Optional.of("ovs-watcher-config");
        }
        return service.equals("asd-manager") || service.startsWith("alba-asd-")
                ? Optional.of("asd-watcher")
                : Optional.empty();
    }
}
