package io.quiesce.openvstorage.shutdown;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.inventory.Role;
import io.quiesce.openvstorage.node.MountStatus;
import io.quiesce.openvstorage.node.NodeFacts;
import io.quiesce.openvstorage.node.ServiceUnit;
import io.quiesce.openvstorage.rabbitmq.RabbitState;
import io.quiesce.openvstorage.rabbitmq.RabbitState.Answering;
import io.quiesce.openvstorage.rabbitmq.RabbitState.BrokerStopped;
import io.quiesce.openvstorage.rabbitmq.RabbitState.Down;
import io.quiesce.openvstorage.rabbitmq.RabbitState.NotAllowed;
import io.quiesce.openvstorage.vms.VirtualMachine;
import io.quiesce.plan.Naming;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The texts of {@link SurveyFindings}. */
public final class SurveySentences {

    static final String OFF_ALREADY = "The node is off already: its port is closed and its power is off."
            + " It is left out, and what only it held is not flushed.";
    static final String NOT_LOOKED_AT = "The node was not looked at.";
    static final String ETCD_RELEASE = "Its configuration lies in etcd, as in the releases 2.7.0 to 2.7.2"
            + " of Open vStorage. Quiesce works with 2.6 and with later ones.";
    static final String UNKNOWN_RELEASE = "Neither ovs.json nor arakoon_cacc.ini nor a unit of ALBA is there:"
            + " the release of Open vStorage is not known, so no command can be chosen.";
    static final String NO_MASTER = "No node says that it is a master.";
    static final String NO_VIRSH = "There is no virsh on the node: virtual machines could not be looked for.";

    private SurveySentences() {}

    static String nodeUnread(String why) {
        return "The node could not be looked at: " + why + ".";
    }

    static String littleSpace(int freePercent) {
        return "Only %d%% of the root file system are free.".formatted(freePercent);
    }

    static String notRunning(List<ServiceUnit> units) {
        return "Not running: " + listed(units, unit -> unit.name() + " (" + unit.state() + ")") + ".";
    }

    static String vpoolNotInInventory(String vpool) {
        return "The node serves the vPool " + vpool + ", which the inventory does not have: nothing of it is flushed.";
    }

    static String badMount(String vpool, MountStatus mount) {
        return "The vPool %s %s here."
                .formatted(vpool, mount == MountStatus.STALE ? "does not answer" : "is not mounted");
    }

    static String unknownRole(NodeFacts facts) {
        return "The role of the node is not known: " + facts.roleSource() + ".";
    }

    static String otherRole(Set<Role> inInventory, NodeFacts facts) {
        String roles = inInventory.stream().map(Role::word).sorted().collect(Collectors.joining(" and "));
        return "The inventory says %s, the node says %s (%s); the plan follows the node."
                .formatted(roles, facts.role().orElseThrow().word(), facts.roleSource());
    }

    static String machinesUnread(String why) {
        return "Whether virtual machines run is not known: " + why + ".";
    }

    static String savedToDisk(VirtualMachine machine) {
        return "The virtual machine " + machine.name()
                + " is saved to disk with its memory, not shut down: what its guest had not written is in no volume.";
    }

    static String cannotBeAsked(VirtualMachine machine) {
        return "The virtual machine %s is %s: it cannot be asked to shut down."
                .formatted(machine.name(), machine.state().word());
    }

    static String shuttingDown(VirtualMachine machine) {
        return "The virtual machine " + machine.name() + " is shutting down already.";
    }

    static String machinesRun(int count) {
        return "%s %s running. If one ignores the request to shut down, you are asked."
                .formatted(Naming.counted(count, "virtual machine"), Naming.verb(count, "is", "are"));
    }

    static String arakoonUnread(String why) {
        return "How the Arakoon members are is not known here: " + why + ".";
    }

    static String leaderless(Set<String> troubles) {
        return "The cluster has no master" + (troubles.isEmpty() ? "" : "; " + listed(troubles)) + ".";
    }

    static String outOfStep(Set<String> troubles) {
        return "Not every member is in step; " + listed(troubles) + ".";
    }

    static List<String> rabbitTroubles(Reading<RabbitState> reading) {
        if (reading instanceof NotRead<RabbitState> failed) {
            return List.of("RabbitMQ did not answer: " + failed.why() + ".");
        }
        RabbitState state = reading.orElseThrow();
        if (state instanceof BrokerStopped stopped) {
            return List.of("The broker of RabbitMQ is stopped: " + stopped.why());
        }
        if (state instanceof Down down) {
            return List.of("RabbitMQ is down: " + down.why());
        }
        if (state instanceof NotAllowed notAllowed) {
            return List.of("RabbitMQ could not be asked: " + notAllowed.why());
        }
        return troublesSeenBy((Answering) state);
    }

    private static List<String> troublesSeenBy(Answering broker) {
        List<String> troubles = new ArrayList<>();
        if (broker.partitioned()) {
            troubles.add("RabbitMQ is partitioned: " + broker.partitions() + ".");
        }
        if (!broker.down().isEmpty()) {
            troubles.add("RabbitMQ misses " + listed(broker.down()) + ".");
        }
        if (!broker.alarms().isEmpty()) {
            troubles.add("RabbitMQ has an alarm: " + listed(broker.alarms()) + ".");
        }
        return troubles;
    }

    /** Names all of them, because an approval covers them all. Pages and forms shorten a long finding. */
    public static String listed(Collection<String> names) {
        return String.join(", ", names);
    }

    static <T> String listed(Collection<T> things, Function<T, String> name) {
        return listed(things.stream().map(name).toList());
    }
}
