package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One node's view of the cluster and of the other nodes, which it identifies by host name.
 *
 * @param name the node's name in the inventory
 */
public record Witness(String name, Member view) {

    public static List<String> names(List<Witness> witnesses, Predicate<Witness> matches) {
        return witnesses.stream().filter(matches).map(Witness::name).toList();
    }

    /** Explains why this node's view of the others cannot be trusted; empty if it can. */
    public Optional<String> reasonToDistrust() {
        Membership membership = view.membership();
        if (!membership.isMember()) {
            return Optional.of(name + " is " + membership.stateText());
        }
        if (!view.mode().configd()) {
            return Optional.of("vxconfigd is disabled on " + name);
        }
        if (view.actor() == Actor.VCS && view.ports().members().isEmpty()) {
            return Optional.of(name + " shows no GAB port");
        }
        return Optional.empty();
    }

    /** Whether this node sees the host as a member: joined in the node map, or still set in the member mask. */
    public boolean countsAsMember(String host) {
        return view.ids().findByHost(host).filter(MappedNode::isJoined).isPresent() || isIn(unmappedMemberIds(), host);
    }

    public boolean seesLeaving(String host) {
        return isIn(view.membership().leavers(), host);
    }

    public boolean seesJoining(String host) {
        return isIn(view.membership().joiners(), host);
    }

    /** Whether VCS has the CVM group online on the host, or is still stopping it. */
    public boolean showsCvmOn(String host) {
        return cvmGroupOn(host)
                .filter(cvm ->
                        cvm.flags(host).contains("ONLINE") || cvm.flags(host).contains("STOPPING"))
                .isPresent();
    }

    /** Whether VCS has the CVM group offline on the host. */
    public boolean showsNoCvmOn(String host) {
        return cvmGroupOn(host).filter(cvm -> cvm.isOffline(host)).isPresent();
    }

    /** Empty unless VCS runs both here and on the host. */
    private Optional<ServiceGroup> cvmGroupOn(String host) {
        return view.vcs().filter(vcs -> vcs.runsOn(host)).flatMap(Vcs::cvm);
    }

    private boolean isIn(Set<Integer> mask, String host) {
        return mask.stream()
                .flatMap(id -> view.ids().findByCvmId(id).stream())
                .anyMatch(entry -> entry.host().equals(host));
    }

    /** Returns the CVM ids that are in the member mask but are not joined according to the node map. */
    Set<Integer> unmappedMemberIds() {
        Set<Integer> ids = new TreeSet<>(view.membership().members());
        view.ids().joined().forEach(entry -> ids.remove(entry.cvmId()));
        return ids;
    }

    /** Lists the host names for the CVM ids. An id that the node map lacks is shown as a number. */
    public String hosts(Collection<Integer> ids) {
        return new TreeSet<>(ids).stream().map(this::hostOf).collect(Collectors.joining(", "));
    }

    public String hostOf(int cvmId) {
        return view.ids().findByCvmId(cvmId).stream()
                .map(MappedNode::host)
                .findFirst()
                .orElse("CVM id " + cvmId);
    }

    /** Describes the reconfiguration that this node sees; empty if the cluster is quiet. */
    public Optional<String> describeReconfiguration() {
        Membership membership = view.membership();
        if (!membership.joiners().isEmpty()) {
            return Optional.of(hosts(membership.joiners()) + " is joining");
        }
        if (!membership.leavers().isEmpty()) {
            return Optional.of(hosts(membership.leavers()) + " is leaving");
        }
        if (membership.switchingMaster()) {
            return Optional.of("the master role is being transferred");
        }
        if (view.fencing()) {
            return Optional.of("a node is being fenced out");
        }
        if (membership.isMember() && view.mode().configd()) {
            return view.mode().activity().map(activity -> "vxconfigd on %s is busy (%s)".formatted(name, activity));
        }
        return Optional.empty();
    }
}
