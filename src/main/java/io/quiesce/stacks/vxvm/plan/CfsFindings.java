package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.stacks.vxvm.cluster.CfsNode;
import io.quiesce.stacks.vxvm.cluster.CfsStatus;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reports where cfscluster, which asks VCS, and CVM on the same node disagree about the members. Skips a node that sees
 * a reconfiguration: the two views differ briefly then, and the reconfiguration blocks the run anyway.
 */
final class CfsFindings {

    private final String cluster;
    private final String node;
    private final boolean leaving;
    private final Map<String, Member> answers;

    /** This map and the next two hold, for each host, the nodes that report that contradiction about the host. */
    private final Map<String, Set<String>> membersWithoutCvm = new TreeMap<>();

    private final Map<String, Set<String>> outsidersWithCvm = new TreeMap<>();
    private final Map<String, Set<String>> membersWithoutVcs = new TreeMap<>();
    private final Set<String> notConfigured = new TreeSet<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * @param node the node that leaves or joins
     * @param answers the nodes that could be looked at, by name
     */
    CfsFindings(String cluster, String node, boolean leaving, Map<String, Member> answers) {
        this.cluster = cluster;
        this.node = node;
        this.leaving = leaving;
        this.answers = answers;
    }

    List<Finding> all() {
        answers.forEach((name, member) -> member.cfs().ifPresent(cfs -> compare(new Witness(name, member), cfs)));
        membersWithoutCvm.forEach(
                (host, witnesses) -> findings.add(blocks(nodeOf(host), CvmCode.MEMBER_WITHOUT_CVM, witnesses)));
        outsidersWithCvm.forEach(
                (host, witnesses) -> findings.add(blocks(nodeOf(host), CvmCode.OUTSIDER_WITH_CVM, witnesses)));
        membersWithoutVcs.forEach((host, witnesses) -> findings.add(withoutVcsFinding(nodeOf(host), witnesses)));
        if (!notConfigured.isEmpty()) {
            findings.add(informs(cluster, CvmCode.NOT_CONFIGURED, notConfigured));
        }
        return findings;
    }

    private void compare(Witness witness, CfsStatus cfs) {
        if (!cfs.configured()) {
            notConfigured.add(witness.name());
        }
        Membership membership = witness.view().membership();
        if (membership.state() == MembershipState.OUT
                && cfs.showsCvmOn(witness.view().host())) {
            findings.add(blocks(witness.name(), CvmCode.OUT_BUT_CVM_RUNS));
        }
        if (!membership.isMember() || witness.unrest().isPresent()) {
            return;
        }
        for (CfsNode entry : cfs.entries()) {
            String host = entry.host();
            boolean counts = witness.counts(host);
            if (counts && cfs.showsNoCvmOn(host)) {
                add(membersWithoutCvm, host, witness);
            }
            if (counts && !entry.manager()) {
                add(membersWithoutVcs, host, witness);
            }
            if (!counts && entry.cvm()) {
                add(outsidersWithCvm, host, witness);
            }
        }
    }

    private static void add(Map<String, Set<String>> witnessesByHost, String host, Witness witness) {
        witnessesByHost.computeIfAbsent(host, it -> new TreeSet<>()).add(witness.name());
    }

    private Finding withoutVcsFinding(String name, Set<String> witnesses) {
        FindingSeverity severity =
                leaving && name.equals(node) ? FindingSeverity.BLOCKS : FindingSeverity.NEEDS_CONSENT;
        return Finding.of(severity, name, CvmCode.NO_CLUSTER_MANAGER, witnesses).ofKind("no cluster manager");
    }

    private String nodeOf(String host) {
        return answers.values().stream()
                .filter(member -> member.host().equals(host))
                .map(Member::node)
                .findFirst()
                .orElse(host);
    }
}
