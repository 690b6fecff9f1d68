package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.VeritasOutput;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.FencingState;
import io.quiesce.stacks.vxvm.cluster.GabPorts;
import io.quiesce.stacks.vxvm.cluster.IdMap;
import io.quiesce.stacks.vxvm.cluster.MappedNode;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.NodeState;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.RecoveryCount;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds a {@link Member} from the output of {@link MemberProbe}. Disk groups, volumes and tasks are read only if
 * vxconfigd is enabled, see {@link ClusterMode#configd}. Otherwise their empty lists mean "unknown", not "none".
 */
final class MemberAnswers {

    static final String WHAT = "the probe of a member";

    private final Sections sections;

    /** A failure here makes the node unreadable. */
    private final SectionReader required;

    /** A failure here is only reported, in {@link Member#unread}. */
    private final SectionReader optional;

    private final List<SharedVolume> volumes = new ArrayList<>();
    private final List<Layout> layouts = new ArrayList<>();
    private final Map<String, Long> blocks = new TreeMap<>();

    MemberAnswers(Probes probes, Sections sections) {
        this.sections = sections;
        this.required = new SectionReader(probes, sections, WHAT);
        this.optional = new SectionReader(probes, sections, WHAT);
    }

    /** @param needsMonitor whether the caller decides by the state of VCS and of I/O fencing */
    Reading<Member> member(String node, Exited exited, boolean needsMonitor) {
        Optional<String> name = required.parse("hostname", MemberAnswers::hostName);
        Optional<Membership> membership =
                required.attempt(() -> NodeState.read(part("nodestate").lines()));
        Optional<ClusterMode> mode = required.attempt(() -> ClusterMode.read(part("mode")));
        boolean isMember = membership.filter(Membership::isMember).isPresent();
        boolean configd = mode.map(ClusterMode::configd).orElse(true);
        // these sections are optional on a node that has left, because its view of the cluster is not used
        SectionReader ofCluster =
                membership.filter(own -> own.state() == MembershipState.OUT).isPresent() ? optional : required;

        IdMap ids = ofCluster.attempt(() -> ids(membership)).orElse(new IdMap(List.of()));
        List<RecoveryTask> tasks =
                configd ? ofCluster.parse("tasks", RecoveryTask::readAll).orElse(List.of()) : List.of();
        GabPorts ports = part("ports").notInstalled()
                ? GabPorts.NONE
                : required.parse("ports", GabPorts::read).orElse(GabPorts.NONE);
        boolean fencing = isFencing(needsMonitor ? ofCluster : optional, isMember);
        Optional<Vcs> vcs =
                part("summary").ok() ? VcsAnswers.read(needsMonitor ? required : optional, optional) : Optional.empty();
        List<DiskGroup> groups = configd ? readDiskGroups() : List.of();
        OptionalInt protocol = isMember ? protocol() : OptionalInt.empty();

        if (!required.problems().isEmpty()) {
            optional.problems().forEach(required::refuse);
        }
        return required.result(
                exited,
                () -> new Member(
                        node,
                        host(name.orElseThrow(), ids, vcs),
                        membership.orElseThrow(),
                        ids,
                        mode.orElseThrow(),
                        fencing,
                        protocol,
                        groups,
                        volumes,
                        Layout.merged(layouts),
                        tasks,
                        blocks,
                        ports,
                        actor(vcs),
                        vcs,
                        optional.problems()));
    }

    /** Member mask and node map come from vxclustadm a moment apart. In a quiet cluster, each bit must have a row. */
    private IdMap ids(Optional<Membership> membership) {
        IdMap ids = IdMap.read(part("nidmap").lines());
        Set<Integer> members = membership
                .filter(own -> own.isMember() && own.isQuiet())
                .map(Membership::members)
                .orElse(Set.of());
        if (!ids.joined().stream().map(MappedNode::cvmId).toList().containsAll(members)) {
            throw new UnreadableOutputException(
                    "vxclustadm nidmap", part("nidmap").text(), "the members " + new TreeSet<>(members));
        }
        return ids;
    }

    /** A failure of vxfenadm is ignored if the node is not a member or reports that fencing is off. A timeout is not. */
    private boolean isFencing(SectionReader reader, boolean isMember) {
        Section fencing = part("fencing");
        boolean isOff = NodeState.saysFencingIsOff(part("nodestate").lines());
        boolean hasFencing = !fencing.notInstalled() && (fencing.ok() || fencing.killed() || (isMember && !isOff));
        return hasFencing && reader.parse(fencing, FencingState::isUnsettled).orElse(false);
    }

    private OptionalInt protocol() {
        if (part("protocol").killed()) {
            optional.refuse(part("protocol"));
        }
        return optional.attempt(() -> ClusterMode.protocol(part("protocol"))).orElse(OptionalInt.empty());
    }

    private List<DiskGroup> readDiskGroups() {
        Optional<List<DiskGroup>> groups = required.parse("dgs", DiskGroup::readAll);
        for (DiskGroupSections group : Probes.groups(sections, groups, required)) {
            volumes.addAll(group.volumes(required, optional));
            layouts.add(group.layout(required));
            for (Section counts : group.every("recovery")) {
                optional.parse(counts, lines -> RecoveryCount.read(group.name(), lines))
                        .ifPresent(blocks::putAll);
            }
        }
        return groups.orElse(List.of());
    }

    static String hostName(List<String> lines) {
        return VeritasOutput.ascii("uname -n", lines).onlyLine(VeritasNames.OF_HOST, "a name");
    }

    /** Returns the host name with or without its domain, whichever form CVM and VCS use. */
    private static String host(String name, IdMap ids, Optional<Vcs> vcs) {
        Set<String> known = new TreeSet<>();
        ids.entries().forEach(entry -> known.add(entry.host()));
        vcs.ifPresent(seen -> known.addAll(seen.systems().keySet()));
        String shortName = VeritasNames.withoutDomain(name);
        return !known.contains(name) && known.contains(shortName) ? shortName : name;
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
        return required.part(name);
    }
}
