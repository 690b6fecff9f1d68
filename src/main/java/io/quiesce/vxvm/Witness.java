package io.quiesce.vxvm;

import io.quiesce.vxvm.Membership.State;
import io.quiesce.vxvm.NodeIds.Entry;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One node's view of the cluster and of the other nodes, which it identifies by host name.
 *
 * @param name the node's name in the inventory
 */
record Witness(String name, Member says) {

    /** Explains why this node's view of the others cannot be trusted; empty if it can. */
    Optional<String> unfit() {
        Membership membership = says.membership();
        if (!membership.isMember()) {
            return Optional.of(name + " is " + word(membership.state()));
        }
        if (!says.mode().configd()) {
            return Optional.of("vxconfigd is disabled on " + name);
        }
        if (says.actor() == Actor.VCS && says.ports().members().isEmpty()) {
            return Optional.of(name + " shows no port of GAB");
        }
        return Optional.empty();
    }

    /** Returns the state as it is worded in messages. */
    static String word(State state) {
        return switch (state) {
            case MEMBER -> "a member";
            case JOINING -> "joining";
            case ABORTING -> "being thrown out (cluster aborting)";
            case OUT -> "out of the cluster";
        };
    }

    /** Whether this node sees the host as a member: joined in the node map, or still set in the member mask. */
    boolean counts(String host) {
        Optional<Entry> entry = says.ids().of(host);
        return entry.filter(Entry::isJoined).isPresent()
                || entry.filter(it -> strangers().contains(it.cvmId())).isPresent();
    }

    boolean seesLeaving(String host) {
        return isIn(says.membership().leavers(), host);
    }

    boolean seesJoining(String host) {
        return isIn(says.membership().joiners(), host);
    }

    /** Whether cfscluster on this node shows CVM running on the host; false if cfscluster was not run. */
    boolean showsCvmOn(String host) {
        return says.cfs().filter(cfs -> cfs.showsCvmOn(host)).isPresent();
    }

    /** Whether cfscluster on this node shows CVM stopped on the host; false if cfscluster was not run. */
    boolean showsNoCvmOn(String host) {
        return says.cfs().filter(cfs -> cfs.showsNoCvmOn(host)).isPresent();
    }

    private boolean isIn(Set<Integer> mask, String host) {
        return says.ids().of(host).filter(entry -> mask.contains(entry.cvmId())).isPresent();
    }

    /** Returns the CVM ids that are in the member mask but are not joined according to the node map. */
    Set<Integer> strangers() {
        Set<Integer> ids = new TreeSet<>(says.membership().members());
        joined().forEach(entry -> ids.remove(entry.cvmId()));
        return ids;
    }

    List<Entry> joined() {
        return says.ids().entries().stream().filter(Entry::isJoined).toList();
    }

    /** Returns the cluster monitor ids of the joined nodes. GAB identifies nodes by these ids. */
    Set<Integer> monitorIds() {
        return joined().stream().map(Entry::monitorId).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Lists the host names for the CVM ids. An id that the node map lacks is shown as a number. */
    String hosts(Collection<Integer> ids) {
        return new TreeSet<>(ids)
                .stream()
                        .map(id -> says.ids().entries().stream()
                                .filter(entry -> entry.cvmId() == id)
                                .map(Entry::host)
                                .findFirst()
                                .orElse("CVM id " + id))
                        .collect(Collectors.joining(", "));
    }

    /** Describes the reconfiguration that this node sees; empty if the cluster is quiet. */
    Optional<String> unrest() {
        Membership seen = says.membership();
        if (!seen.joiners().isEmpty()) {
            return Optional.of(hosts(seen.joiners()) + " is joining");
        }
        if (!seen.leavers().isEmpty()) {
            return Optional.of(hosts(seen.leavers()) + " is leaving");
        }
        if (seen.switchingMaster()) {
            return Optional.of("the master role is being handed on");
        }
        if (says.fencing()) {
            return Optional.of("a node is being fenced out");
        }
        if (seen.isMember() && says.mode().configd() && !says.mode().state().isEmpty()) {
            return Optional.of(
                    "vxconfigd of " + name + " is at work (" + says.mode().state() + ")");
        }
        return Optional.empty();
    }
}
