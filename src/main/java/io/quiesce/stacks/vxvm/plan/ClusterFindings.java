package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.Witness;
import io.quiesce.stacks.vxvm.cluster.Witnesses;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds obstacles to any leave or join: silent or disagreeing members, a reconfiguration, work on volumes. */
final class ClusterFindings {

    private final Cluster cluster;
    private final String node;
    private final boolean leaving;
    private final Map<String, Member> answers = new LinkedHashMap<>();
    private final Map<String, String> silent = new LinkedHashMap<>();
    private final List<Witness> joined = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * @param node the node that leaves or joins
     * @param readings the probe result of each inventory node, including {@code node}
     */
    ClusterFindings(Cluster cluster, String node, boolean leaving, Map<String, Reading<Member>> readings) {
        this.cluster = cluster;
        this.node = node;
        this.leaving = leaving;
        for (Node each : cluster.nodes()) {
            Reading<Member> reading = readings.get(each.name());
            if (reading == null) {
                silent.put(each.name(), "it was not checked");
            } else if (reading instanceof NotRead<Member> failed) {
                silent.put(each.name(), failed.why());
            } else {
                Member member = reading.orElseThrow();
                answers.put(each.name(), member);
                if (member.membership().isMember()) {
                    joined.add(new Witness(each.name(), member));
                }
            }
        }
    }

    List<Finding> all() {
        if (cluster.node(node).isEmpty()) {
            findings.add(blocks(node, CvmCode.NOT_IN_INVENTORY));
        }
        if (silent.containsKey(node)) {
            findings.add(blocks(node, CvmCode.NODE_IS_SILENT, silent.get(node)));
        }
        checkSilentNodes();
        checkSameMembers();
        joined.forEach(this::checkOwnName);
        checkSameMaster();
        answers.forEach(this::checkOutsiderIsNotCounted);
        joined.forEach(this::checkVcsRuns);
        answers.forEach((name, member) ->
                member.unread().forEach(why -> findings.add(informs(name, CvmCode.PROBE_UNREAD, why))));
        answers.forEach(this::checkQuiet);
        answers.forEach(this::checkConfigd);
        checkJeopardy();
        joined.forEach(witness -> witness.view().tasks().forEach(task -> checkTask(witness.name(), task)));
        checkVolumeStates();
        return findings;
    }

    /** Reports the members that could not be probed, and the silent nodes that no member counts. */
    private void checkSilentNodes() {
        Map<String, String> unseen = unseenHosts();
        Map<String, String> uncounted = new TreeMap<>(silent);
        uncounted.remove(node);
        silent.forEach((name, why) -> {
            Optional<String> host = unseen.keySet().stream()
                    .filter(it -> isHostOf(cluster, it, name))
                    .findFirst();
            if (host.isPresent()) {
                unseen.remove(host.get());
                uncounted.remove(name);
                if (!name.equals(node)) {
                    findings.add(silentMemberFinding(name, why));
                }
            }
        });
        unseen.forEach((host, witness) -> findings.add(blocks(cluster.name(), CvmCode.UNKNOWN_MEMBER, witness, host)));
        uncounted.forEach((name, why) -> findings.add(
                unseen.isEmpty() && !joined.isEmpty()
                        ? informs(name, CvmCode.OUTSIDER_IS_SILENT, why)
                        : blocks(name, CvmCode.POSSIBLE_MEMBER_IS_SILENT, why)));
    }

    /** Maps each member host that matches no probed node to the first node that counts that host. */
    private Map<String, String> unseenHosts() {
        Map<String, String> hosts = new TreeMap<>();
        Set<Integer> seenIds = new TreeSet<>();
        joined.forEach(witness -> witness.view().membership().nodeId().ifPresent(seenIds::add));
        List<String> seenHosts = answers.values().stream().map(Member::host).toList();
        for (Witness witness : joined) {
            for (int id : witness.view().membership().members()) {
                String host = witness.hostOf(id);
                if (!seenIds.contains(id) && !seenHosts.contains(host)) {
                    hosts.putIfAbsent(host, witness.name());
                }
            }
        }
        return hosts;
    }

    static boolean isHostOf(Cluster cluster, String host, String name) {
        String address = cluster.node(name).map(Node::address).orElse(name);
        return VeritasNames.withoutDomain(host).equals(VeritasNames.withoutDomain(name)) || host.equals(address);
    }

    private Finding silentMemberFinding(String name, String why) {
        return leaving || joined.size() < Witnesses.NEEDED
                ? blocks(name, CvmCode.MEMBER_IS_SILENT, why)
                : needsConsent(name, CvmCode.MEMBER_IS_SILENT, why).withKind("silent");
    }

    private void checkSameMembers() {
        Witnesses.disagreement(joined)
                .ifPresent(views -> findings.add(blocks(cluster.name(), CvmCode.DIFFERENT_MEMBERS, views)));
    }

    private void checkSameMaster() {
        Map<String, String> masters = new TreeMap<>();
        for (Witness witness : joined) {
            OptionalInt masterId = witness.view().membership().masterId();
            masters.put(witness.name(), witness.hosts(masterId.stream().boxed().toList()));
        }
        if (new TreeSet<>(masters.values()).size() > 1) {
            List<String> views = masters.entrySet().stream()
                    .map(entry -> entry.getKey() + " names " + entry.getValue())
                    .toList();
            findings.add(blocks(cluster.name(), CvmCode.DIFFERENT_MASTERS, views));
        }
    }

    private void checkOutsiderIsNotCounted(String name, Member member) {
        Membership membership = member.membership();
        List<String> countedBy = Witness.names(joined, witness -> witness.countsAsMember(member.host()));
        if (!membership.isMember() && !countedBy.isEmpty()) {
            findings.add(blocks(name, CvmCode.OUTSIDER_IS_COUNTED, membership.stateText(), countedBy.get(0)));
        }
    }

    /** Checks the node's host name against its node map. The node is looked up by that name on the other members. */
    private void checkOwnName(Witness witness) {
        Member member = witness.view();
        OptionalInt id = member.membership().nodeId();
        String mapped = witness.hosts(id.stream().boxed().toList());
        if (!mapped.equals(member.host())) {
            findings.add(blocks(
                    witness.name(),
                    CvmCode.OTHER_NAME_IN_MAP,
                    member.host(),
                    mapped,
                    id.stream().boxed().toList()));
        }
    }

    /** Warns of a member on which VCS does not run. For the leaving node, {@link GroupFindings} blocks instead. */
    private void checkVcsRuns(Witness member) {
        List<String> witnesses = Witness.names(
                joined,
                witness -> witness.view()
                        .vcs()
                        .filter(vcs -> !vcs.runsOn(member.view().host()))
                        .isPresent());
        if (!witnesses.isEmpty() && !(leaving && member.name().equals(node))) {
            findings.add(needsConsent(member.name(), CvmCode.NO_CLUSTER_MANAGER, witnesses)
                    .withKind("no cluster manager"));
        }
    }

    private void checkQuiet(String name, Member member) {
        Membership membership = member.membership();
        if (membership.state() != MembershipState.OUT && !membership.isMember()) {
            findings.add(blocks(name, CvmCode.IN_TRANSITION, membership.stateText()));
        }
        Witness witness = new Witness(name, member);
        Member own = answers.get(node);
        if (leaving && own != null && witness.seesLeaving(own.host())) {
            findings.add(blocks(node, CvmCode.LEAVING_ALREADY));
        } else {
            witness.describeReconfiguration()
                    .ifPresent(what -> findings.add(blocks(cluster.name(), CvmCode.NOT_QUIET, what)));
        }
    }

    private void checkConfigd(String name, Member member) {
        boolean isConcerned = member.membership().isMember() || name.equals(node);
        if (!member.mode().configd() && isConcerned) {
            findings.add(blocks(name, CvmCode.CONFIGD_DISABLED));
            return;
        }
        if (member.membership().isMember() && !member.mode().hasRole()) {
            findings.add(blocks(name, CvmCode.ROLE_NOT_SETTLED));
        }
        List<String> unusable = DiskGroup.disabledSharedNames(member.groups());
        if (!unusable.isEmpty()) {
            FindingSeverity severity = name.equals(node) ? FindingSeverity.BLOCKS : FindingSeverity.NEEDS_CONSENT;
            findings.add(Finding.of(severity, name, CvmCode.GROUPS_DISABLED, unusable));
        }
    }

    /** In jeopardy, one more fault leaves the cluster unable to tell a dead node from a dead link. */
    private void checkJeopardy() {
        List<String> witnesses =
                Witness.names(joined, witness -> witness.view().ports().jeopardy());
        if (!witnesses.isEmpty()) {
            findings.add(
                    needsConsent(cluster.name(), CvmCode.JEOPARDY, witnesses).withKind("jeopardy"));
        }
    }

    private void checkTask(String name, RecoveryTask task) {
        findings.add(
                leaving
                        ? blocks(name, CvmCode.TASK_DELAYS_LEAVE, task.description())
                        : needsConsent(name, CvmCode.TASK_DELAYS_JOIN, task.description())
                                .withKind("task " + task.id()));
    }

    private void checkVolumeStates() {
        Map<String, Set<String>> recovering = new TreeMap<>();
        Map<String, Set<String>> detached = new TreeMap<>();
        joined.stream().flatMap(witness -> witness.view().volumes().stream()).forEach(volume -> {
            if (volume.needsRecovery()) {
                recovering.computeIfAbsent(volume.key(), key -> new TreeSet<>()).add(volume.state());
            }
            if (volume.isDetached()) {
                detached.computeIfAbsent(volume.key(), key -> new TreeSet<>()).add(volume.kernelState());
            }
        });
        recovering.forEach((key, states) -> findings.add(recoveryFinding(key, states)));
        detached.forEach((key, states) -> findings.add(needsConsent(key, CvmCode.VOLUME_UNUSABLE, states)));
    }

    private Finding recoveryFinding(String key, Set<String> states) {

        if (!leaving) {
            return needsConsent(key, CvmCode.RECOVERY_DELAYS_JOIN, states).withKind("recovery");
        }
        if (states.stream().noneMatch(SharedVolume::isKnown)) {
            return needsConsent(key, CvmCode.UNKNOWN_VOLUME_STATE, states);
        }
        return states.contains("SYNC")
                ? blocks(key, CvmCode.RECOVERY_DELAYS_LEAVE, states)
                : needsConsent(key, CvmCode.NEEDS_RECOVERY_ALREADY, states);
    }
}
