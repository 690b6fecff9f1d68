package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.health.Problem.fault;

import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.ArakoonCensus;
import io.quiesce.stacks.openvstorage.node.ArakoonCluster;
import io.quiesce.stacks.openvstorage.node.ArakoonMember;
import io.quiesce.stacks.openvstorage.node.MemberState;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the Arakoon clusters: each has a master, and every member sees it. */
final class ArakoonProblems {

    private ArakoonProblems() {}

    static List<Problem> find(ClusterAnswers answers) {
        List<Problem> problems = new ArrayList<>();
        for (ArakoonCluster arakoon :
                ArakoonCensus.count(answers.cluster(), answers.readings(), answers.byNode(NodeAnswers::arakoon))) {
            ProblemSubject subject = new ProblemSubject(SubjectKind.ARAKOON, arakoon.name());
            if (arakoon.master().isEmpty()) {
                problems.add(leaderless(answers, subject, arakoon));
            } else {
                String master = arakoon.master().get();
                arakoon.unhealthyMembers()
                        .filter(member -> unitRuns(answers, arakoon, member))
                        .forEach(member -> problems.add(outOfSync(member, subject, master)));
            }
        }
        return problems;
    }

    /** Only members whose service runs are reported here, because {@link ServiceProblems} reports stopped services. */
    private static boolean unitRuns(ClusterAnswers answers, ArakoonCluster arakoon, ArakoonMember member) {
        return answers.nodesWhere(facts -> facts.runs(Arakoon.UNIT + arakoon.name())).stream()
                .anyMatch(target -> target.node().equals(member.node()));
    }

    private static Problem leaderless(ClusterAnswers answers, ProblemSubject subject, ArakoonCluster arakoon) {
        String troubles =
                arakoon.unhealthyMembers().map(ArakoonMember::troubleSentence).collect(Collectors.joining("; "));
        String cluster = answers.cluster().name();
        if (arakoon.unhealthyMembers().anyMatch(member -> isUnreadable(answers, member))) {
            return Problem.unknown(cluster, subject, "not known: " + troubles, "led by a master");
        }
        return fault(cluster, subject, "without a master: " + troubles, "led by a master")
                .withMayPass(true);
    }

    private static boolean isUnreadable(ClusterAnswers answers, ArakoonMember member) {
        return member.state()
                        .filter(state -> state.standing() == MemberState.PaxosStanding.UNREADABLE)
                        .isPresent()
                || Stream.of(
                                NodeReadings.unreadable(answers.readings()),
                                NodeReadings.unreadable(answers.byNode(NodeAnswers::arakoon)))
                        .flatMap(nodes -> nodes.keySet().stream())
                        .anyMatch(node -> node.node().equals(member.node()));
    }

    private static Problem outOfSync(ArakoonMember member, ProblemSubject subject, String master) {
        String state = "out of sync: the member " + member.trouble().orElseThrow();
        return fault(member.node(), subject, state, "led by " + master)
                .withMayPass(member.state().filter(MemberState::mayRecover).isPresent());
    }
}
