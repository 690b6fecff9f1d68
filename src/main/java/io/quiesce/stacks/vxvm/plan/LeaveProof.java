package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.CvmRole;
import io.quiesce.stacks.vxvm.cluster.GabPorts;
import io.quiesce.stacks.vxvm.cluster.MappedNode;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.Resync;
import io.quiesce.stacks.vxvm.cluster.Witness;
import io.quiesce.stacks.vxvm.cluster.Witnesses;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.LeaveUnproven;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.LeftCleanly;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.LeftUncleanly;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict.NotLeft;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Decides whether a node has left cleanly, from its own view and the survivors'. Has no side effects. */
public final class LeaveProof {

    private final LeavePlan plan;
    private final Witnesses witnesses;
    private final BooleanSupplier hasStayedUp;

    private LeaveProof(LeavePlan plan, Map<String, Reading<Member>> survivors, BooleanSupplier hasStayedUp) {
        this.plan = plan;
        this.hasStayedUp = hasStayedUp;
        this.witnesses = Witnesses.of(survivors);
    }

    public sealed interface LeaveVerdict {
        /** The node and every survivor that is needed agree, and no resynchronisation began. */
        record LeftCleanly() implements LeaveVerdict {}

        sealed interface LeaveDoubt extends LeaveVerdict {
            String why();
        }

        /** The node is out of the cluster, but did not leave cleanly; {@code why} is a sentence for the operator. */
        record LeftUncleanly(String why) implements LeaveDoubt {}

        /** At least one source still shows the node in the cluster, or the leave is in progress. */
        record NotLeft(String why) implements LeaveDoubt {}

        /** A required node could not be read, or the answers contradict each other. */
        record LeaveUnproven(String why) implements LeaveDoubt {}
    }

    /**
     * Every survivor with a usable answer must agree, even if fewer would be enough.
     *
     * <p>The reason "user initiated stop" may be left over from an earlier leave. It counts only if the survivors
     * confirm the leave.
     *
     * @param node the probe result of the node after the leave
     * @param survivors the probe results of the survivors; two are needed, or one if the plan has only one
     */
    public static LeaveVerdict judge(LeavePlan plan, Reading<Member> node, Map<String, Reading<Member>> survivors) {
        return judge(plan, node, survivors, () -> false);
    }

    /**
     * @param hasStayedUp whether the node has stayed up without a reboot. It is called only if the node gives no reason
     *     for its leave, to rule out a crash
     */
    public static LeaveVerdict judge(
            LeavePlan plan, Reading<Member> node, Map<String, Reading<Member>> survivors, BooleanSupplier hasStayedUp) {
        LeaveProof proof = new LeaveProof(plan, survivors, hasStayedUp);
        if (node instanceof NotRead<Member> failed) {
            return proof.judgeSilentNode(failed.why());
        }
        Member view = node.orElseThrow();
        return view.membership().state() == MembershipState.OUT
                ? proof.judgeNodeThatIsOut(view)
                : proof.judgeNodeThatIsIn(view);
    }

    private LeaveVerdict judgeSilentNode(String why) {
        String silence = "The node does not answer: " + why;
        Optional<String> stillPresent =
                countingClause().or(this::leavingClause).or(() -> cvmRunsClause(witnesses.trusted()));
        if (stillPresent.isPresent()) {
            return new NotLeft(silence + "; " + stillPresent.get());
        }
        if (!hasEnoughWitnesses()) {
            return tooFewWitnesses(silence);
        }
        Optional<String> unrest = witnesses.describeReconfiguration();
        return unrest.isPresent()
                ? new LeaveUnproven(silence + "; " + unrest.get())
                : new LeftUncleanly(LeaveProofSentences.goneForSurvivors(silence, witnesses));
    }

    private LeaveVerdict judgeNodeThatIsIn(Member view) {
        boolean allSayGone = hasEnoughWitnesses()
                && countingClause().isEmpty()
                && leavingClause().isEmpty()
                && witnesses.describeReconfiguration().isEmpty();
        String ownView = "The node says that it is " + view.membership().stateText();
        return allSayGone && view.membership().isMember()
                ? new LeaveUnproven(LeaveProofSentences.goneForSurvivors(ownView, witnesses))
                : new NotLeft(ownView);
    }

    private LeaveVerdict judgeNodeThatIsOut(Member view) {
        Optional<String> leaving = leavingClause();
        if (leaving.isPresent()) {
            return new NotLeft("The node is still leaving: " + leaving.get());
        }
        Optional<String> counting = countingClause();
        if (counting.isPresent()) {
            return new LeaveUnproven(LeaveProofSentences.SAYS_OUT + "; " + counting.get());
        }
        // the last member has no witness
        return hasEnoughWitnesses() || plan.survivors().isEmpty()
                ? judgeConfirmedLeave(view)
                : tooFewWitnesses(LeaveProofSentences.SAYS_OUT);
    }

    /** Node and survivors both report "out". Checks their other answers for an unfinished reconfiguration. */
    private LeaveVerdict judgeConfirmedLeave(Member view) {
        Optional<String> doubt = doubtAboutNode(view);
        if (doubt.isPresent()) {
            return new LeaveUnproven(doubt.get());
        }
        List<Witness> all = new ArrayList<>(witnesses.trusted());
        all.add(0, new Witness("the node", view));
        Optional<String> remains = openPortsClause(all).or(() -> cvmRunsClause(all));
        if (remains.isPresent()) {
            return new NotLeft("The node is out of the cluster, but " + remains.get());
        }
        Optional<String> unsettled = doubtAboutSurvivors();
        return unsettled.isPresent() ? new LeaveUnproven(unsettled.get()) : cleanliness(view);
    }

    private LeaveVerdict tooFewWitnesses(String ownView) {
        return new LeaveUnproven(
                ownView + ", and " + witnesses.shortfall(plan.survivors().size()));
    }

    private boolean hasEnoughWitnesses() {
        return witnesses.suffice(plan.survivors().size());
    }

    private static Optional<String> doubtAboutNode(Member view) {
        if (!view.mode().configd()) {
            return Optional.of(LeaveProofSentences.CONFIGD_DISABLED);
        }
        if (view.mode().role() != CvmRole.OUT) {
            return Optional.of(LeaveProofSentences.CLUSTER_STILL_ACTIVE);
        }
        if (view.actor() == Actor.VCS && view.ports().members().isEmpty()) {
            return Optional.of(LeaveProofSentences.NO_PORTS);
        }
        List<String> shared = DiskGroup.sharedNames(view.groups());
        return shared.isEmpty() ? Optional.empty() : Optional.of(LeaveProofSentences.stillImported(shared));
    }

    private Optional<String> doubtAboutSurvivors() {
        Optional<String> unrest = witnesses.describeReconfiguration().map(LeaveProofSentences::notAtRest);
        return unrest.or(() -> Witnesses.disagreement(witnesses.trusted()).map(LeaveProofSentences::survivorsDisagree));
    }

    /** Describes the CVM ports, on the node and on the survivors, that still list a node that is not joined. */
    private Optional<String> openPortsClause(List<Witness> asked) {
        Set<Integer> joined = witnesses.trusted().stream()
                .flatMap(witness -> witness.view().ids().joined().stream())
                .map(MappedNode::monitorId)
                .collect(Collectors.toSet());
        List<String> open = new ArrayList<>();
        for (Witness witness : asked) {
            Map<String, Set<Integer>> ports =
                    new TreeMap<>(witness.view().ports().members());
            ports.keySet().retainAll(GabPorts.OF_CVM);
            ports.values().removeIf(joined::containsAll);
            if (!ports.isEmpty()) {
                open.add(String.join(", ", ports.keySet()) + " on " + witness.name());
            }
        }
        return open.isEmpty() ? Optional.empty() : Optional.of(LeaveProofSentences.portsOpen(open));
    }

    /** The leave is not over while VCS, which lags behind the kernel, shows CVM on the node. */
    private Optional<String> cvmRunsClause(List<Witness> asked) {
        List<String> names = Witness.names(asked, witness -> witness.showsCvmOn(plan.host()));
        return names.isEmpty() ? Optional.empty() : Optional.of(LeaveProofSentences.cvmStillRuns(names));
    }

    private LeaveVerdict cleanliness(Member view) {
        Map<String, String> began = new TreeMap<>();
        witnesses.trusted().forEach(witness -> began.putAll(Resync.statesByVolume(witness.view())));
        began.keySet().removeAll(plan.recovering());
        if (!began.isEmpty()) {
            return new LeftUncleanly(LeaveProofSentences.recoveryBegan(began));
        }
        String reason = view.membership().reason();
        return reason.equals(Membership.USER_INITIATED_STOP) || (reason.isEmpty() && hasStayedUp.getAsBoolean())
                ? new LeftCleanly()
                : new LeftUncleanly(LeaveProofSentences.unexpectedReason(reason));
    }

    private Optional<String> countingClause() {
        return witnesses
                .subjectAndVerb(witness -> witness.countsAsMember(plan.host()), "counts", "count")
                .map(who -> who + " it as a member");
    }

    private Optional<String> leavingClause() {
        return witnesses
                .subjectAndVerb(witness -> witness.seesLeaving(plan.host()), "still sees", "still see")
                .map(who -> who + " it leaving");
    }

    /** Whether the node reports that it is out; empty if unreadable. {@link LeaveWait} explains a delay. */
    public static Optional<Boolean> isOut(Reading<Membership> node) {
        return node.asOptional().map(seen -> seen.state() == MembershipState.OUT);
    }
}
