package io.quiesce.run.gate;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.remote.power.Power;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * The gate decides whether a command may be sent. Every command of a step goes through it. A change passes these
 * checks, in this order:
 *
 * <ol>
 *   <li><b>Term.</b> The approval has not ended with its window, its power failure or a downtime; see {@link
 *       ApprovalTerm}.
 *   <li><b>Read-only run.</b> A plan-only run or a status run sends no change.
 *   <li><b>Approval.</b> In a runbook that has an approval, no change passes before it. A runbook without one needs no
 *       approval, unless the next check refuses it. A run with {@code notBefore} also waits for its time, its lock and
 *       fresh checks.
 *   <li><b>Release.</b> A cluster that needs a second person gets nothing from an edited runbook until a second person
 *       has released that version, and no change from an edited one that has no approval.
 *   <li><b>Plan.</b> The approved plan is unaltered and has the command; see {@link PlanCheck}.
 *   <li><b>Machine.</b> No patch runs on the node, it is the approved machine, no other run holds it, and it has not
 *       rebooted unexpectedly.
 * </ol>
 *
 * <p>A read-only command skips the first three checks. The clean-up skips the checks 1 and 3 to 5: it removes only what its run
 * has made, and must work whatever has become of the plan. The runner's {@code stop} and {@code forget} are not
 * checked. They only end the run's own processes and remove their job directories. Thread-safe.
 */
@Component
public final class CommandGate {

    /** These steps are written in Java, and a diagram cannot give them a command. */
    private static final Set<String> CLEAN_UP = Set.of("cleanUpRun", "cleanUpDeletedRun", "reportNodeStates");

    private final ReadOnlyRuns readOnlyRuns;
    private final ReadOnlyStop readOnlyStop;
    private final Plans plans;
    private final Decisions decisions;
    private final RunbookTerms runbooks;
    private final PlanCheck planCheck;
    private final MachineCheck patchGuard;
    private final MachineCheck sameMachines;
    private final WaitingRuns waitingRuns;
    private final ApprovalTerm term;

    CommandGate(
            ReadOnlyRuns readOnlyRuns,
            ReadOnlyStop readOnlyStop,
            Plans plans,
            Decisions decisions,
            RunbookTerms runbooks,
            PlanCheck planCheck,
            @Qualifier("patchGuard") MachineCheck patchGuard,
            @Qualifier("sameMachines") MachineCheck sameMachines,
            WaitingRuns waitingRuns,
            ApprovalTerm term) {
        this.readOnlyRuns = readOnlyRuns;
        this.readOnlyStop = readOnlyStop;
        this.plans = plans;
        this.decisions = decisions;
        this.runbooks = runbooks;
        this.planCheck = planCheck;
        this.patchGuard = patchGuard;
        this.sameMachines = sameMachines;
        this.waitingRuns = waitingRuns;
        this.term = term;
    }

    /** Runs one round of a step, with the gate around the runner of its context. */
    public Outcome run(Run run, Step step, Function<Run, Outcome> round) {
        Run gated = run.with(guard(run, step));
        return CLEAN_UP.contains(Step.beanOf(step.getClass()))
                ? round.apply(gated)
                : term.runWithin(gated, step, round);
    }

    /** The result throws {@link StepRefusedException} instead of sending a command that fails the checks 2 to 5. */
    public CommandRunner guard(Run run, Step step) {
        CommandRunner machineChecks = patchGuard.guarded(run.with(sameMachines.guarded(run, step)), step);
        Round round = new Round(run, Step.beanOf(step.getClass()));
        return machineChecks.sendingThrough((target, command) -> {
            round.check(target, command);
            return machineChecks.run(target, command);
        });
    }

    /** The gate for probes that belong to no step. No change passes it. */
    public static CommandRunner withoutChanges(CommandRunner runner) {
        return runner.sendingThrough((target, command) -> {
            if (isChange(command)) {
                throw GateRefusal.READ_ONLY_RUN.because(
                        "Only a step may change %s. The change was not sent.".formatted(target.node()));
            }
            return runner.run(target, command);
        });
    }

    public static boolean isChange(Command command) {
        return command.kind().isChange() || Power.isChange(command);
    }

    private record Use(String cluster, boolean isChange) {}

    /**
     * One round of a step, shared by the threads of its nodes. The checks that do not depend on the command run once
     * per cluster for changes, and once for read-only commands.
     */
    private final class Round {

        private final Run run;
        private final String bean;
        private final Map<Use, PlanCheck.Pass> passes = new HashMap<>();

        Round(Run run, String bean) {
            this.run = run;
            this.bean = bean;
        }

        synchronized void check(Target target, Command command) {
            passes.computeIfAbsent(
                            new Use(target.cluster(), isChange(command)), use -> admit(use.cluster(), use.isChange()))
                    .require(target, command);
        }

        private PlanCheck.Pass admit(String cluster, boolean isChange) {
            if (isChange) {
                refuseIfReadOnlyRun();
            }
            if (CLEAN_UP.contains(bean)) {
                return PlanCheck.Pass.ANYTHING;
            }
            if (isChange) {
                requireApproval();
            }
            requireRelease(cluster, isChange);
            return isChange ? planCheck.passForChanges(run, bean) : planCheck.passForReadOnly(run, bean);
        }

        private void refuseIfReadOnlyRun() {
            readOnlyRuns.find(run.id()).ifPresent(readOnly -> {
                String why = "The step %s would change a host, but this run is read-only. The change was not sent."
                        .formatted(run.step());
                readOnlyStop.stop(readOnly, why);
                throw GateRefusal.READ_ONLY_RUN.because(why);
            });
        }

        private void requireApproval() {
            String runId = run.id();
            if (waitingRuns.find(runId).isPresent()) {
                throw GateRefusal.PLAN_NOT_APPROVED.because(
                        "This step would change a host, but the run is approved for a later time. The change was not sent. Move the step after Recheck plan if old.");
            }
            if (plans.findApprovers(List.of(runId)).containsKey(runId) || !runbooks.hasApproval(runId)) {
                return;
            }
            // a diagram may ask for approval without making a plan; that one answer then admits all later changes
            if (runbooks.hasPlan(runId)
                    || decisions
                            .forRun(runId)
                            .findLatest(decision -> decision.is("approve"))
                            .isEmpty()) {
                throw GateRefusal.PLAN_NOT_APPROVED.because(
                        "This step would change a host, but the runbook has an approval and nobody has given it yet."
                                + " The change was not sent. Move the step after the approval.");
            }
        }

        private void requireRelease(String cluster, boolean isChange) {
            runbooks.secondPersonRefusal(run.id(), cluster, isChange).ifPresent(refusal -> {
                throw refusal;
            });
        }
    }
}
