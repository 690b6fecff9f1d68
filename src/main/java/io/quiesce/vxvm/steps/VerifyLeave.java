package io.quiesce.vxvm.steps;

import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Drains;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.Sample;
import io.quiesce.transcript.Transcript;
import io.quiesce.vxvm.BeforeReboot;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.LeaveProof;
import io.quiesce.vxvm.LeaveProof.Verdict;
import io.quiesce.vxvm.Member;
import io.quiesce.vxvm.RecoveredBlocks;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** The leave is clean only if both probes agree and the survivors' recovery counters have not grown. */
@Described(
        name = "Verify leave",
        version = 2,
        text = "The step asks the node and the members that stay whether they agree that the node has "
                + "left. It asks again a little later, since a resynchronisation takes a moment to show. It "
                + "also ends the command that asked the node to leave.",
        sets =
                @Described.Sets(
                        name = "leftCleanly",
                        text = "true only if both sides agree, twice, and nothing was resynchronised"),
        destructive = true,
        plan = true,
        needs = "leaveCluster",
        owes = "sampleRecovery",
        doneWhen = "leftCleanly")
@Component
final class VerifyLeave implements Step {

    private static final String STEP = "Verify leave";
    private static final String SKIPPING =
            "The run ends as if the node had left, but not cleanly: look at the cluster yourself.";

    /** A node counts as crashed once it is silent after this many {@link VxvmSettings#settleFor} periods. */
    private static final int SILENCES = 3;

    private final ApprovedPlan plans;
    private final LeaveRecords records;
    private final ClusterMembers members;
    private final LeaveSteps steps;
    private final VxvmSettings settings;
    private final Drains drains;
    private final Transcript transcript;
    private final Clock clock;

    VerifyLeave(
            ApprovedPlan plans,
            LeaveRecords records,
            ClusterMembers members,
            LeaveSteps steps,
            VxvmSettings settings,
            Drains drains,
            Transcript transcript,
            Clock clock) {
        this.plans = plans;
        this.records = records;
        this.members = members;
        this.steps = steps;
        this.settings = settings;
        this.drains = drains;
        this.transcript = transcript;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        LeavePlan plan = plans.of(assignment.rootId(), SurveyedLeave.class).plan();
        Target node = new Target(plan.cluster(), plan.node());
        Reading<Member> member = members.one(node, assignment.runner());
        Map<String, Reading<Member>> survivors = members.these(plan.cluster(), plan.survivors(), assignment.runner());
        Verdict verdict = LeaveProof.of(plan, member, survivors);
        Optional<Instant> cleanSince = cleanSince(keep(assignment, plan, verdict));
        if (cleanSince.isPresent()) {
            return Duration.between(cleanSince.get(), Instant.now(clock)).compareTo(settings.settleFor()) < 0
                    ? Outcome.again(settings.settleFor())
                    : leftUnlessRecovered(assignment, plan, node, member, survivors);
        }
        boolean silent = member.asOptional().isEmpty();
        if (verdict instanceof Verdict.LeftUncleanly unclean && (!silent || LeaveSteps.isOffTheNetwork(member))) {
            // a host that is silent for a moment has not crashed
            boolean mayComeBack = silent
                    && steps.waited(assignment).compareTo(settings.settleFor().multipliedBy(SILENCES)) < 0;
            return mayComeBack
                    ? Outcome.again(settings.settleFor())
                    : left(assignment, plan, node, member, false, "has left, but not cleanly: " + unclean.why());
        }
        return steps.againOrFailed(
                assignment, STEP, node, LeaveSteps.sentence(doubt(verdict).orElseThrow()), SKIPPING);
    }

    /** Records the verdict as a sample, which is empty for a clean leave. Returns the samples so far. */
    private List<Sample> keep(Assignment assignment, LeavePlan plan, Verdict verdict) {
        return drains.keep(
                assignment,
                "proof",
                "doubts",
                doubt(verdict).stream()
                        .map(why -> new Drains.Row(why, plan.node(), "in doubt", ""))
                        .toList());
    }

    private static Optional<String> doubt(Verdict verdict) {
        if (verdict instanceof Verdict.NotLeft notLeft) {
            return Optional.of(notLeft.why());
        }
        if (verdict instanceof Verdict.Unknown unknown) {
            return Optional.of(unknown.why());
        }
        return verdict instanceof Verdict.LeftUncleanly unclean ? Optional.of(unclean.why()) : Optional.empty();
    }

    /** Returns when the latest series of clean samples began; empty if the last sample is not clean. */
    static Optional<Instant> cleanSince(List<Sample> looks) {
        Optional<Instant> since = Optional.empty();
        for (int i = looks.size() - 1; i >= 0 && looks.get(i).left() == 0; i--) {
            since = Optional.of(looks.get(i).at());
        }
        return since;
    }

    /** Checks the survivors' counters, which reveal a resynchronisation that ended before any probe saw it. */
    private Outcome leftUnlessRecovered(
            Assignment assignment,
            LeavePlan plan,
            Target node,
            Reading<Member> member,
            Map<String, Reading<Member>> survivors) {
        Map<String, Map<String, Long>> before = records.of(assignment.rootId()).recovered();
        Set<String> grown = new TreeSet<>();
        members.recovered(plan.cluster(), before.keySet(), assignment.runner())
                .forEach((name, blocks) -> grown.addAll(
                        RecoveredBlocks.grown(before.getOrDefault(name, Map.of()), blocks, plan.recovering())));
        return grown.isEmpty()
                ? left(assignment, plan, node, member, true, "has left cleanly: " + LeaveSteps.bothSides(survivors))
                : left(
                        assignment,
                        plan,
                        node,
                        member,
                        false,
                        "has left, but not cleanly: a resynchronisation was over before it was seen, in "
                                + String.join(", ", grown));
    }

    private Outcome left(
            Assignment assignment,
            LeavePlan plan,
            Target node,
            Reading<Member> member,
            boolean cleanly,
            String sentence) {
        if (member.asOptional().isPresent()) {
            // the leave command is no longer needed
            CommandResult ended = assignment.runner().stop(node, Origin.runPrefix(assignment.rootId()));
            if (!(ended instanceof Exited exited && exited.ok())) {
                transcript.note(
                        assignment.rootId(),
                        "%s: the directory of what asked it to leave may be left there, below ~/.quiesce: %s"
                                .formatted(plan.node(), Reading.why(ended)));
            }
        }
        transcript.note(assignment.rootId(), plan.node() + " " + sentence);
        member.asOptional()
                .flatMap(BeforeReboot::warning)
                .ifPresent(warning -> transcript.note(assignment.rootId(), warning));
        return Outcome.done(Map.of("leftCleanly", cleanly));
    }
}
