package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.StartState;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the findings for the shutdown of a whole cluster, from those of each node's leave. Pure. */
public final class ShutdownFindings {

    /** The findings that refuse the layout of the cluster, and not merely its present state. */
    public static final List<FindingCode> REFUSED_LAYOUTS =
            List.of(ShutdownCode.SHARED_LOCAL_DISKS, ShutdownCode.GLOBAL_CLUSTER, LeaveCode.SERVICEGUARD);

    /** The warnings and blockers that assume members which stay, or groups which move. */
    private static final Set<String> ONLY_OF_A_LEAVE = Stream.<FindingCode>concat(
                    Stream.of(RemainingCode.values()),
                    Stream.of(
                            LeaveCode.LAST_MEMBER,
                            LeaveCode.ONE_SURVIVOR,
                            LeaveCode.NOT_A_MEMBER,
                            LeaveCode.NO_SUCCESSOR,
                            LeaveCode.PROTOCOL_TOO_OLD,
                            LeaveCode.GAB_PORTS_STAY_OPEN,
                            VcsCode.AUTO_DISABLED,
                            VcsCode.CLUSTER_SERVICE_STAYS,
                            VcsCode.OFFLINE_AS_ASKED,
                            VcsCode.NOBODY_TAKES_OVER,
                            VcsCode.DEPORTS_ON_OFFLINE))
            .map(FindingCode::id)
            .collect(Collectors.toSet());

    private final Cluster cluster;
    private final Collection<String> leftOut;

    public ShutdownFindings(Cluster cluster, Collection<String> leftOut) {
        this.cluster = cluster;
        this.leftOut = leftOut;
    }

    /**
     * Returns all findings. Omits the notes of the single leaves, which the rows of the plan repeat.
     *
     * @param onBattery whether the power has failed. What only keeps VCS from stopping then blocks nothing, because the
     *     volumes are closed before that
     */
    public List<Finding> all(
            List<LeaveReadings> nodes,
            List<LeavePlan> leaves,
            Map<String, Reading<StartState>> starts,
            boolean onBattery) {
        Map<String, LeaveReadings> byNode = nodes.stream().collect(Collectors.toMap(LeaveReadings::node, node -> node));
        List<Finding> findings = leaves.stream()
                .flatMap(plan -> ofLeave(Objects.requireNonNull(byNode.get(plan.node())), plan))
                .collect(Collectors.toCollection(ArrayList::new));
        Collection<Member> members =
                Member.answeredAmong(nodes.getFirst().readings()).values();
        FindingSeverity ofStop = onBattery ? FindingSeverity.NEEDS_CONSENT : FindingSeverity.BLOCKS;
        members.stream()
                .flatMap(member -> member.vcs().stream())
                .filter(vcs -> !vcs.allowsLocalStop())
                .forEach(vcs -> findings.add(
                        Finding.of(ofStop, cluster.name(), VcsCode.ENGINE_MAY_NOT_STOP, vcs.engineShutdown())));
        starts.forEach((node, start) -> findings.addAll(ofStart(node, start, ofStop)));
        ifAny(members.stream().flatMap(member -> member.layout().volumesThroughOthers()))
                .ifPresent(volumes ->
                        findings.add(Finding.blocks(cluster.name(), ShutdownCode.SHARED_LOCAL_DISKS, volumes)));
        ifAny(leaves.stream()
                        .flatMap(plan -> plan.moves().stream())
                        .filter(move -> !move.isOfCvm())
                        .map(GroupMove::group))
                .ifPresent(groups ->
                        findings.add(Finding.informs(cluster.name(), ShutdownCode.GROUPS_GO_OFFLINE, groups)));
        return findings.stream().sorted().distinct().toList();
    }

    /** Returns what keeps this node from leaving now, such as a reconfiguration or a volume task. */
    public List<Finding> obstacles(String node, Map<String, Reading<Member>> readings) {
        return new ClusterFindings(cluster, node, true, readings)
                .all().stream()
                        .filter(finding -> !finding.subject().equals(node) && !leftOut.contains(finding.subject()))
                        .toList();
    }

    private Stream<Finding> ofLeave(LeaveReadings readings, LeavePlan plan) {
        return LeaveFindings.find(cluster, readings, plan).stream()
                .filter(finding ->
                        finding.severity() != FindingSeverity.INFORMS && !ONLY_OF_A_LEAVE.contains(finding.code()))
                .flatMap(finding -> {
                    if (leftOut.contains(finding.subject())) {
                        return Stream.of(Finding.needsConsent(finding.subject(), ShutdownCode.STAYS_A_MEMBER))
                                .filter(_ -> CvmCode.MEMBER_IS_SILENT.id().equals(finding.code()));
                    }
                    boolean isOfHolders = !finding.subject().equals(plan.node())
                            && Stream.of(OpenVolumeCode.values())
                                    .anyMatch(code -> code.id().equals(finding.code()));
                    return Stream.of(
                            isOfHolders ? finding.withSubject(finding.subject() + " on " + plan.node()) : finding);
                });
    }

    private List<Finding> ofStart(String node, Reading<StartState> reading, FindingSeverity ofStop) {
        if (reading instanceof Reading.NotRead<StartState> failed) {
            return List.of(Finding.blocks(node, CvmCode.NODE_IS_SILENT, failed.why()));
        }
        StartState start = reading.orElseThrow();
        List<Finding> findings = new ArrayList<>();
        if (start.clusters().size() > 1) {
            findings.add(Finding.blocks(cluster.name(), ShutdownCode.GLOBAL_CLUSTER, start.clusters()));
        }
        if (start.isWritable()) {
            findings.add(Finding.of(ofStop, cluster.name(), ShutdownCode.CONFIGURATION_WRITABLE));
        }
        if (!start.unread().isEmpty()) {
            findings.add(Finding.informs(node, ShutdownCode.START_UNREAD, start.unread()));
        } else if (start.hasGab()) {
            checkSeeding(node, start).ifPresent(findings::add);
        }
        if (!start.driversOff().isEmpty()) {
            findings.add(Finding.needsConsent(node, ShutdownCode.NOT_WITH_HOST, start.driversOff()));
        }
        return findings;
    }

    private Optional<Finding> checkSeeding(String node, StartState start) {
        if (start.seedsWith().isEmpty()) {
            return Optional.of(Finding.needsConsent(node, ShutdownCode.NEVER_SEEDS));
        }
        int needed = start.seedsWith().getAsInt();
        long going = cluster.nodeNames().stream()
                .filter(name -> !leftOut.contains(name))
                .count();
        long present = Math.max(start.seededNodes(), going);
        return Optional.of(Finding.needsConsent(cluster.name(), ShutdownCode.TOO_FEW_TO_SEED, needed, present))
                .filter(_ -> needed > present);
    }

    private static Optional<List<String>> ifAny(Stream<String> names) {
        return Optional.of(names.distinct().sorted().toList()).filter(all -> !all.isEmpty());
    }
}
