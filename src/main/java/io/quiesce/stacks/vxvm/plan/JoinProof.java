package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.Witness;
import io.quiesce.stacks.vxvm.cluster.Witnesses;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.JoinPending;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.JoinUnproven;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.Joined;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.NotAdmitted;
import io.quiesce.stacks.vxvm.vcs.CvmSentences;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a node has joined, from its own view and that of the other members. The reasons for a failed join are
 * in the table "Node abort messages" of the Veritas Volume Manager 5.1 SP1 Administrator's Guide.
 */
public final class JoinProof {

    /** The only abort reason that goes away without intervention. */
    public static final String RECOVERY_IN_PROGRESS = "recovery in progress";

    private JoinProof() {}

    public sealed interface JoinVerdict {
        /** The node and the other members agree that the node is a member. */
        record Joined() implements JoinVerdict {}

        sealed interface NotJoined extends JoinVerdict {
            String why();
        }

        /**
         * The join is not complete, but waiting may help: the node is joining, or a recovery is in progress.
         *
         * @param why text for the operator, such as "recovery in progress"
         */
        record JoinPending(String why) implements NotJoined {}

        /** The node reports any other abort reason, or the CVM group is faulted. A person has to decide. */
        record NotAdmitted(String why) implements NotJoined {}

        /** A required node could not be read, the nodes disagree, or the join has not begun. */
        record JoinUnproven(String why) implements NotJoined {}
    }

    /**
     * Under VCS, the state of the CVM group takes precedence over the abort reason, which may be stale. A node that is
     * still out with an unchanged reason counts as not having begun to join.
     *
     * @param host the node's host name, by which the other members know it
     * @param node the probe result of the joining node
     * @param others the probe results of the other members; two are needed, or one if there is only one
     * @param reasonBefore the reason that nodestate printed before the join request
     */
    public static JoinVerdict judge(
            String host, Reading<Member> node, Map<String, Reading<Member>> others, String reasonBefore) {
        return judge(host, node, others, reasonBefore, false);
    }

    /** @param mayBeFirst whether the whole cluster starts, so that the node may be its only member */
    public static JoinVerdict judge(
            String host,
            Reading<Member> node,
            Map<String, Reading<Member>> others,
            String reasonBefore,
            boolean mayBeFirst) {
        if (node instanceof NotRead<Member> failed) {
            return new JoinUnproven("The node could not be read: " + failed.why());
        }
        Member view = node.orElseThrow();
        String state = "the node is " + view.membership().stateText();
        Optional<String> activity = view.mode().activity().map(" (%s)"::formatted);
        return switch (view.membership().state()) {
            case MEMBER -> judgeMember(host, view, Witnesses.of(others), mayBeFirst);
            case JOINING -> new JoinPending(state + activity.orElse(""));
            case ABORTING -> new JoinPending(state);
            case OUT -> judgeNodeThatIsOut(host, view, reasonBefore);
        };
    }

    /** Whether the members rejected the node for a temporary reason. The caller must then request the join again. */
    public static boolean wasTurnedAway(Membership node) {
        return node.state() == MembershipState.OUT && node.reason().equals(RECOVERY_IN_PROGRESS);
    }

    private static JoinVerdict judgeNodeThatIsOut(String host, Member view, String reasonBefore) {
        String reason = view.membership().reason();
        Optional<ServiceGroup> cvm = view.cvmGroup();
        if (cvm.filter(group -> group.isMoving(host)).isPresent()) {
            return new JoinPending("VCS is working on the group " + cvm.get().name());
        }
        if (cvm.filter(group -> group.flags(host).contains("FAULTED")).isPresent()) {
            return new NotAdmitted(JoinSentences.cvmFaulted(reason, cvm.get().name()));
        }
        if (reason.equals(RECOVERY_IN_PROGRESS)) {
            return new JoinPending(RECOVERY_IN_PROGRESS);
        }
        if (reason.isEmpty() || reason.equals(reasonBefore)) {
            return new JoinUnproven("The node has not begun to join");
        }
        return new NotAdmitted(reason);
    }

    private static JoinVerdict judgeMember(String host, Member view, Witnesses others, boolean mayBeFirst) {
        int members = view.membership().members().size() - 1;
        if (!others.suffice(members) && !(mayBeFirst && members == 0)) {
            return new JoinUnproven(JoinSentences.SAYS_MEMBER + ", and " + others.shortfall(members));
        }
        Optional<String> seeJoining =
                others.subjectAndVerb(witness -> witness.seesJoining(host), "still sees", "still see");
        if (seeJoining.isPresent()) {
            return new JoinPending(seeJoining.get() + " the node joining");
        }
        Optional<String> denying = others.subjectAndVerb(witness -> !witness.countsAsMember(host), "does", "do");
        if (denying.isPresent()) {
            return new JoinUnproven(JoinSentences.SAYS_MEMBER + "; " + denying.get() + " not count it");
        }
        Optional<String> delay = reasonToWait(host, view).or(others::describeReconfiguration);
        return delay.isPresent() ? new JoinPending(delay.get()) : judgeSettledMember(host, view, others);
    }

    private static Optional<String> reasonToWait(String host, Member view) {
        Optional<ServiceGroup> cvm = view.cvmGroup().filter(group -> group.isMoving(host));
        if (cvm.isPresent()) {
            // VCS refuses to start dependent groups until the CVM group is online
            return Optional.of("VCS is still working on the group " + cvm.get().name());
        }
        ClusterMode mode = view.mode();
        if (!mode.configd()) {
            return Optional.of("vxconfigd is disabled on the node");
        }
        if (!mode.hasRole() || mode.activity().isPresent()) {
            return Optional.of("the node's role is not settled yet");
        }
        List<String> unusable = DiskGroup.disabledSharedNames(view.groups());
        return unusable.isEmpty()
                ? Optional.empty()
                : Optional.of("shared disk groups cannot be used on the node yet: " + CvmSentences.firstFew(unusable));
    }

    private static JoinVerdict judgeSettledMember(String host, Member view, Witnesses others) {
        List<Witness> all = new ArrayList<>(others.trusted());
        all.add(new Witness("the node", view));
        Optional<String> disagreement = Witnesses.disagreement(all);
        if (disagreement.isPresent()) {
            return new JoinUnproven("The members disagree about the membership: " + disagreement.get());
        }
        List<String> denying = Witness.names(all, witness -> witness.showsNoCvmOn(host));
        return denying.isEmpty() ? new Joined() : new JoinUnproven(JoinSentences.cvmDoesNotRun(denying));
    }

    /** The sentences of {@link JoinProof}. */
    private static final class JoinSentences {

        static final String SAYS_MEMBER = "The node says that it is a member";

        static String cvmFaulted(String reason, String group) {
            return "%sVCS reports the group %s as faulted here until you clear the fault"
                    .formatted(reason.isEmpty() ? "" : reason + "; ", group);
        }

        static String cvmDoesNotRun(List<String> witnesses) {
            return SAYS_MEMBER + "; VCS on " + String.join(", ", witnesses) + " says that CVM does not run on it";
        }
    }
}
