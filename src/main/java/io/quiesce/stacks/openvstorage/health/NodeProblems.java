package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.health.Problem.fault;
import static io.quiesce.stacks.openvstorage.health.Problem.notice;
import static io.quiesce.stacks.openvstorage.health.Problem.unknown;

import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.ReleaseEra;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Judges each node on its own: whether it answers, its role and release, clock, root disk and ALBA disks. */
public final class NodeProblems {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(5);

    /**
     * Below this much free space services stop: their logs and the ALBA proxy need some. Source:
     * outputstreamexception.md of openvstorage/ovs-documentation.
     */
    static final int ROOT_FULL_PERCENT = 3;

    private final String node;
    private final List<Problem> problems = new ArrayList<>();

    private NodeProblems(String node) {
        this.node = node;
    }

    public static List<Problem> find(ClusterAnswers answers) {
        List<Problem> problems = new ArrayList<>();
        for (Target target : OpenVStorage.targets(answers.cluster())) {
            NodeAnswers ofNode = answers.nodes().get(target);
            if (ofNode == null) {
                problems.add(unknown(target.node(), ProblemSubject.NODE, "not checked", "an answer"));
            } else if (ofNode.basics() instanceof NotRead<NodeBasics> failed) {
                String state = NodeReadings.isUnreadable(failed) ? "unreadable: " : "not responding: ";
                problems.add(unknown(target.node(), ProblemSubject.NODE, state + failed.why(), "an answer"));
            } else {
                NodeBasics basics = ofNode.basics().orElseThrow();
                problems.addAll(new NodeProblems(target.node()).judge(basics));
            }
        }
        return problems;
    }

    private List<Problem> judge(NodeBasics basics) {
        checkRole(basics.facts());
        checkRelease(basics.facts());
        basics.facts().skew().ifPresent(this::checkClock);
        basics.facts().rootFreePercent().ifPresent(this::checkRootDisk);
        basics.facts()
                .unreadable()
                .values()
                .forEach(why -> problems.add(
                        unknown(node, ProblemSubject.NODE, "not fully checked: " + why, "a readable answer")));
        new TreeMap<>(basics.disks()).forEach(this::checkAlbaDisk);
        return problems;
    }

    private void checkRole(NodeFacts facts) {
        if (facts.role().isEmpty()) {
            problems.add(unknown(node, ProblemSubject.NODE, "of unknown role: " + facts.roleSource(), "a role"));
        }
    }

    private void checkRelease(NodeFacts facts) {
        if (facts.era() == ReleaseEra.UNKNOWN) {
            String state = facts.hasEtcd()
                    ? "of a release that keeps its configuration in etcd"
                    : "of unknown release: found no ovs.json, arakoon_cacc.ini or ALBA unit";
            problems.add(unknown(node, ProblemSubject.NODE, state, "a known release of Open vStorage"));
        }
    }

    private void checkClock(Duration skew) {
        if (skew.compareTo(MAX_CLOCK_SKEW) > 0) {
            String expected = "off by " + MAX_CLOCK_SKEW.toSeconds() + " s at most";
            problems.add(fault(node, ProblemSubject.CLOCK, "off by at least " + skew.toSeconds() + " s", expected));
        }
    }

    private void checkRootDisk(int freePercent) {
        String state = freePercent + "% free";
        if (freePercent < ROOT_FULL_PERCENT) {
            problems.add(fault(node, ProblemSubject.ROOT_DISK, state, ROOT_FULL_PERCENT + "% free at least"));
        } else if (freePercent < NodeFacts.ROOT_FREE_PERCENT) {
            problems.add(
                    notice(node, ProblemSubject.ROOT_DISK, state, NodeFacts.ROOT_FREE_PERCENT + "% free at least"));
        }
    }

    private void checkAlbaDisk(String disk, MountStatus mount) {
        if (mount != MountStatus.MOUNTED && mount != MountStatus.UNKNOWN) {
            String state = mount == MountStatus.STALE ? "not answering" : "not mounted";
            problems.add(
                    fault(node, new ProblemSubject(SubjectKind.DISK, disk), state, "mounted at /mnt/alba-asd/" + disk));
        }
    }
}
