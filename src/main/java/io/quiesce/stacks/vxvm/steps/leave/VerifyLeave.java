package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.results.StepResults;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveProof;
import io.quiesce.stacks.vxvm.plan.LeaveProof.LeaveVerdict;
import io.quiesce.stacks.vxvm.probes.MemberProbe;
import io.quiesce.stacks.vxvm.probes.RecoveredBlocks;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmSettings;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/**
 * Verifies that the node has left cleanly. Two probes, some time apart, must both show that, and the recovery counters
 * of the remaining members must not have grown.
 */
@Described(
        name = "Verify leave",
        version = 2,
        text = "The step asks the node and the remaining members whether they agree that the node has "
                + "left. It asks again a little later, since a resynchronisation takes a moment to show. It "
                + "also ends the command that asked the node to leave.",
        sets =
                @Described.Sets(
                        name = "leftCleanly",
                        text = "true only if both sides agree, twice, and nothing was resynchronised"),
        changes = NodeScope.CLUSTER,
        plan = true,
        needs = "leaveCluster",
        owes = "sampleRecovery",
        doneWhen = "leftCleanly")
@Component
record VerifyLeave(NodeRounds rounds, VxvmSettings settings, Cautions cautions, StepResults results) implements Step {

    /** A node counts as crashed once it is silent after this many {@link VxvmSettings#settleFor} periods. */
    private static final int SILENCES = 3;

    @Override
    public Outcome run(Run run) {
        // a shutdown has nothing to verify if its nodes were out already, or if it has lost the one that was leaving
        return Leaves.remaining(run).stream()
                .findFirst()
                .filter(plan -> !Leaves.isWholeCluster(run)
                        || LeaveRecords.own(run, plan.node()).isPastReturn())
                .map(plan -> verify(run, plan))
                .orElseGet(() -> Outcome.done(Map.of("leftCleanly", true)));
    }

    private Outcome verify(Run run, LeavePlan plan) {
        NodeRound round = rounds.round(this, run, plan.target()).skippedBy(VxvmStepSentences.IF_LEAVE_IS_SKIPPED);
        Reading<Member> member = round.readMember();
        if (Leaves.isOfOneNode(run, LeavePreflightResult::resumes)
                && LeaveProof.isOut(member.map(Member::membership)).orElse(false)) {
            // there is no leave to prove, and the next step asks whether the cluster has settled
            round.note(plan.node() + " is still out of the cluster");
            return Outcome.done(Map.of("leftCleanly", true));
        }
        Map<String, Reading<Member>> survivors = round.members().probeEach(plan.cluster(), plan.survivors());
        LeaveVerdict verdict = LeaveProof.judge(plan, member, survivors, () -> hasStayedUp(round));
        LeaveTable table = new LeaveTable(plan, member, survivors, run.now());
        results.save(run.origin(), table.unverified());
        Optional<Instant> cleanSince = cleanSince(recordVerdict(run, plan, verdict));
        if (cleanSince.isPresent()) {
            return Duration.between(cleanSince.get(), run.now()).compareTo(settings.settleFor()) < 0
                    ? Outcome.again(settings.settleFor())
                    : finishByCounters(round, plan, member, survivors, table);
        }
        boolean silent = member.asOptional().isEmpty();
        if (verdict instanceof LeaveVerdict.LeftUncleanly unclean && (!silent || NodeRounds.isOffTheNetwork(member))) {
            // a host that is silent for a moment has not crashed
            Duration silenceTimeout = settings.settleFor().multipliedBy(SILENCES);
            boolean mayComeBack = silent && run.waited().compareTo(silenceTimeout) < 0;
            return mayComeBack
                    ? Outcome.again(settings.settleFor())
                    : finish(round, member, table, false, unclean.why());
        }
        return round.ifUnreadable(member)
                .or(() -> round.ifAnyUnreadable(survivors).filter(any -> verdict instanceof LeaveVerdict.LeaveUnproven))
                .orElseGet(() -> round.againUntilOverdue(
                        NodeRounds.sentence(doubt(verdict).orElseThrow())));
    }

    private static boolean hasStayedUp(NodeRound round) {
        Duration ofRun =
                Duration.between(round.run().lock().takenAt(), round.run().now());
        return new MemberProbe(round.runner()).hasBeenUpFor(round.node(), ofRun);
    }

    /** Records the verdict as a sample, which is empty for a clean leave. Returns the samples of this attempt. */
    private List<Sample> recordVerdict(Run run, LeavePlan plan, LeaveVerdict verdict) {
        Optional<DrainRow> row = doubt(verdict).map(why -> new DrainRow(why, plan.node(), "in doubt"));
        return Drains.saveSample(run, "proof", "doubts", row.stream().toList()).stream()
                .filter(sample -> !sample.at().isBefore(run.since()))
                .toList();
    }

    private static Optional<String> doubt(LeaveVerdict verdict) {
        return verdict instanceof LeaveVerdict.LeaveDoubt doubt ? Optional.of(doubt.why()) : Optional.empty();
    }

    /** Returns when the latest unbroken sequence of clean samples began; empty if the last sample is not clean. */
    static Optional<Instant> cleanSince(List<Sample> samples) {
        Optional<Instant> since = Optional.empty();
        for (int i = samples.size() - 1; i >= 0 && samples.get(i).left() == 0; i--) {
            since = Optional.of(samples.get(i).at());
        }
        return since;
    }

    /** Checks the survivors' counters, which reveal a resynchronisation that ended before any probe saw it. */
    private Outcome finishByCounters(
            NodeRound round,
            LeavePlan plan,
            Reading<Member> member,
            Map<String, Reading<Member>> survivors,
            LeaveTable table) {
        Map<String, Map<String, Long>> before = round.record().recovered();
        Set<String> grown = new TreeSet<>();
        Map<String, Map<String, Long>> after = round.members().recoveredBlocks(plan.cluster(), before.keySet());
        table.addCounters(before, after);
        after.forEach((name, blocks) -> grown.addAll(
                RecoveredBlocks.grownGroups(before.getOrDefault(name, Map.of()), blocks, plan.recovering())));
        String evidence = grown.isEmpty()
                ? VxvmStepSentences.agreementClause(survivors)
                : "the counters show a completed resynchronisation in " + String.join(", ", grown);
        return finish(round, member, table, grown.isEmpty(), evidence);
    }

    private Outcome finish(
            NodeRound round, Reading<Member> reading, LeaveTable table, boolean cleanly, String evidence) {
        Optional<Member> member = reading.asOptional();
        if (member.isPresent()) {
            stopLeaveCommand(round);
        }
        results.save(round.run().origin(), table.verified(cleanly));
        results.close(round.run().origin(), LeaveTable.KIND);
        String verdict = cleanly ? " has left cleanly: " : " has left, but not cleanly: ";
        round.note(round.node().node() + verdict + evidence);
        if (cleanly) {
            round.run().memory().add(Leaves.CLEAN, List.of(round.node().node()));
        }
        boolean closesPorts = Leaves.isWholeCluster(round.run())
                || (cleanly && Leaves.isOfOneNode(round.run(), LeavePreflightResult::closesPorts));
        member.filter(any -> !closesPorts).flatMap(GabPortCheck::warning).ifPresent(warning -> {
            round.note(warning);
            Target node = round.node();
            cautions.save(round.run().id(), Caution.warning(node.cluster(), node.node(), GabPortCheck.TOPIC, warning));
        });
        return Outcome.done(Map.of("leftCleanly", cleanly));
    }

    private void stopLeaveCommand(NodeRound round) {
        CommandResult ended =
                round.runner().stop(round.node(), Origin.runPrefix(round.run().id()));
        if (!(ended instanceof Exited exited && exited.ok())) {
            round.note("%s: the job directory of the leave command may remain in ~/.quiesce: %s"
                    .formatted(round.node().node(), Reading.endingText(ended)));
        }
    }
}
