package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Unreadable;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.CfsCluster;
import io.quiesce.stacks.vxvm.cluster.CfsNode;
import io.quiesce.stacks.vxvm.cluster.CfsStatus;
import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.FencingState;
import io.quiesce.stacks.vxvm.cluster.GabPorts;
import io.quiesce.stacks.vxvm.cluster.IdMap;
import io.quiesce.stacks.vxvm.cluster.MappedNode;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.NodeState;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.RecoveryCount;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds a {@link Member} from the output of {@link MemberProbe}. Disk groups, volumes and tasks are read only if
 * vxconfigd is enabled, see {@link ClusterMode#configd}. Otherwise their empty lists mean "unknown", not "none".
 */
final class MemberAnswers {

    static final String WHAT = "the look at a member";

    /** The system states in which the VCS engine is running. */
    private static final Set<String> RUN_VCS = Set.of("RUNNING", "LEAVING");

    private final Sections sections;
    private final Membership membership;
    private final IdMap ids;
    private final ClusterMode mode;

    MemberAnswers(Sections sections) {
        this.sections = sections;
        this.membership = NodeState.read(part("nodestate").lines());
        this.ids = IdMap.read(part("nidmap").lines());
        this.mode = ClusterMode.read(part("mode"));
        requireAllMembersToHaveNames();
    }

    /** Member mask and node map come from vxclustadm a moment apart. In a quiet cluster, each bit must have a row. */
    private void requireAllMembersToHaveNames() {
        Set<Integer> named = ids.joined().stream().map(MappedNode::cvmId).collect(Collectors.toSet());
        if (membership.isMember() && membership.isQuiet() && !named.containsAll(membership.members())) {
            throw new Unreadable(
                    "vxclustadm nidmap", part("nidmap").text(), "the members " + new TreeSet<>(membership.members()));
        }
    }

    /** Returns the sections that must have exit code 0, given the state that the other sections show. */
    Set<String> requiredSections() {
        Set<String> needed = new HashSet<>();
        if (mode.configd()) {
            needed.addAll(Set.of("dgs", "volumes", "records", "recovery", "tasks"));
        }
        if (!part("ports").notInstalled()) {
            needed.add("ports");
        }
        if (hasFencing()) {
            needed.add("fencing");
        }
        if (part("summary").ok()) {
            needed.addAll(VcsAnswers.requiredSections(part("summary")));
            if (!part("cfs").notInstalled()
                    && !CfsCluster.saysNotConfigured(part("cfs").lines())) {
                needed.add("cfs");
            }
        }
        return needed;
    }

    /** A failure of vxfenadm is ignored if the node is not a member or reports that fencing is off. */
    private boolean hasFencing() {
        Section fencing = part("fencing");
        boolean isOff = NodeState.saysFencingIsOff(part("nodestate").lines());
        return !fencing.notInstalled() && (fencing.ok() || (membership.isMember() && !isOff));
    }

    Member member(String node) {
        Optional<Vcs> vcs = part("summary").ok() ? Optional.of(VcsAnswers.read(sections)) : Optional.empty();
        List<DiskGroup> groups = mode.configd() ? DiskGroup.readAll(part("dgs").lines()) : List.of();
        List<SharedVolume> volumes = new ArrayList<>();
        Map<String, Long> blocks = new TreeMap<>();
        List<Layout> layouts = new ArrayList<>();
        if (mode.configd()) {
            for (DiskGroupSections group : Probes.groups(sections, DiskGroup.readableNames(groups))) {
                volumes.addAll(group.volumes());
                layouts.add(group.layout());
                group.every("recovery").forEach(part -> blocks.putAll(RecoveryCount.read(group.name(), part.lines())));
            }
        }
        return new Member(
                node,
                host(vcs),
                membership,
                ids,
                mode,
                hasFencing() && FencingState.isUnsettled(part("fencing").lines()),
                membership.isMember() ? ClusterMode.protocol(part("protocol")) : OptionalInt.empty(),
                groups,
                volumes,
                Layout.merged(layouts),
                mode.configd() ? RecoveryTask.readAll(part("tasks").lines()) : List.of(),
                blocks,
                ports(),
                actor(vcs),
                vcs,
                cfs(vcs));
    }

    private GabPorts ports() {
        Section ports = part("ports");
        return ports.notInstalled() ? GabPorts.NONE : GabPorts.read(ports.lines());
    }

    /** Returns the host name with or without its domain, whichever form CVM and VCS use. */
    private String host(Optional<Vcs> vcs) {
        String name = part("hostname").firstLine();
        if (name.isEmpty()) {
            throw new Unreadable("uname -n", part("hostname").text(), "a name");
        }
        Set<String> known = knownHosts(vcs);
        String shortName = VeritasNames.withoutDomain(name);
        return !known.contains(name) && known.contains(shortName) ? shortName : name;
    }

    private Set<String> knownHosts(Optional<Vcs> vcs) {
        Set<String> known = new TreeSet<>();
        ids.entries().forEach(entry -> known.add(entry.host()));
        vcs.ifPresent(seen -> known.addAll(seen.systems().keySet()));
        return known;
    }

    private Optional<CfsStatus> cfs(Optional<Vcs> vcs) {
        if (vcs.isEmpty()) {
            sections.find("cfs").ifPresent(stray -> {
                throw new Unreadable(CfsCluster.PROGRAM, stray.text(), "no answer, since VCS does not answer");
            });
            return Optional.empty();
        }
        if (part("cfs").notInstalled()) {
            return Optional.empty();
        }
        CfsStatus status = CfsCluster.read(part("cfs").lines());
        if (!status.entries().isEmpty()) {
            requireExpectedNodes(status, vcs.get());
        }
        return Optional.of(status);
    }

    /** Rejects a missing node, which would read as "CVM is not running", and an unknown name, which may be garbled. */
    private void requireExpectedNodes(CfsStatus status, Vcs vcs) {
        Set<String> listed = status.entries().stream().map(CfsNode::host).collect(Collectors.toSet());
        Set<String> needed = new TreeSet<>();
        ids.joined().stream().map(MappedNode::host).forEach(needed::add);
        vcs.cvm().ifPresent(cvm -> cvm.systems().stream()
                .filter(system -> RUN_VCS.contains(vcs.systems().getOrDefault(system, "")))
                .forEach(needed::add));
        Set<String> known = knownHosts(Optional.of(vcs));
        if (!listed.containsAll(needed) || !known.containsAll(listed)) {
            throw new Unreadable(
                    CfsCluster.PROGRAM, part("cfs").text(), "the nodes %s, and none but %s".formatted(needed, known));
        }
    }

    private Actor actor(Optional<Vcs> vcs) {
        if (part("serviceguard").ok()) {
            return Actor.SERVICEGUARD;
        }
        if (part("summary").notInstalled()) {
            return Actor.NONE;
        }
        return vcs.flatMap(Vcs::cvm).isPresent() ? Actor.VCS : Actor.UNCLEAR;
    }

    private Section part(String name) {
        return Probes.only(sections, WHAT, name);
    }
}
