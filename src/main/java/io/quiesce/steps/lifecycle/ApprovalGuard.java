package io.quiesce.steps.lifecycle;

import static io.quiesce.steps.support.StepFailureReason.PLAN_NOT_APPROVED;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.remote.power.Power;
import io.quiesce.run.lease.Plans;
import io.quiesce.run.lease.ReadOnlyRun;
import io.quiesce.run.lease.ReadOnlyRuns;
import io.quiesce.run.lease.StoredPlan;
import io.quiesce.run.step.ActGuard;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepRefused;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.readonly.ReadOnlyEnds;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook.Outline;
import io.quiesce.steps.planning.AnyPlan;
import io.quiesce.steps.planning.ApprovedPlan;
import io.quiesce.steps.support.SharedSteps;
import io.quiesce.steps.support.StepFailureReason;
import java.beans.Introspector;
import org.springframework.stereotype.Component;

/**
 * Stands between every step and the hosts. In a runbook that has an approval, no change passes before it. After it, no
 * command of the diagram passes that the plan does not list. In a read-only run no change passes at all. Thread-safe.
 */
@Component
final class ApprovalGuard implements ActGuard {

    private final Plans plans;
    private final AnyPlan listed;
    private final DeployedDiagram diagrams;
    private final Decisions decisions;
    private final ReadOnlyRuns readOnlyRuns;
    private final ReadOnlyEnds readOnlyEnds;

    ApprovalGuard(
            Plans plans,
            AnyPlan listed,
            DeployedDiagram diagrams,
            Decisions decisions,
            ReadOnlyRuns readOnlyRuns,
            ReadOnlyEnds readOnlyEnds) {
        this.plans = plans;
        this.listed = listed;
        this.diagrams = diagrams;
        this.decisions = decisions;
        this.readOnlyRuns = readOnlyRuns;
        this.readOnlyEnds = readOnlyEnds;
    }

    /** The runner throws {@link StepRefused} instead of sending a command that may not pass. */
    @Override
    public CommandRunner guarded(StepContext context, Step step) {
        // a clean-up removes only what the run itself has made, and must work whatever has become of the plan
        boolean isCleanUp = step instanceof CleanUpRun || step instanceof CleanUpDeletedRun;
        return isCleanUp && !readOnlyRuns.contains(context.runId())
                ? context.runner()
                : new Guarded(context, Introspector.decapitalize(step.getClass().getSimpleName()));
    }

    private boolean awaitsApproval(String runId) {
        if (plans.of(runId).map(StoredPlan::approvedBy).isPresent()) {
            return false;
        }
        Outline runbook = diagrams.of(runId).runbook().outline();
        // without a survey there is no plan, and the answer to the editor's own question is all the approval there is
        return runbook.hasApproval()
                && (runbook.hasSurvey()
                        || decisions
                                .latest(runId, decision -> decision.is("approve"))
                                .isEmpty());
    }

    /** Checks the first read-only command and the first change of one execution of a step. */
    private final class Guarded implements CommandRunner {

        private final StepContext context;
        private final String bean;
        private boolean mayRead;
        private boolean mayChange;

        Guarded(StepContext context, String bean) {
            this.context = context;
            this.bean = bean;
        }

        @Override
        public CommandResult run(Target target, Command command) {
            if (command.kind().isAct() || Power.isChange(command)) {
                checkChange();
            } else {
                checkRead();
            }
            return context.runner().run(target, command);
        }

        private synchronized void checkChange() {
            if (!mayChange) {
                readOnlyRuns.of(context.runId()).ifPresent(this::refuseChange);
            }
            if (!mayChange && awaitsApproval(context.runId())) {
                throw ApprovedPlan.refusal(
                        PLAN_NOT_APPROVED,
                        "This step would change a host, but the runbook has an approval and nobody has given it yet. "
                                + "The change was not sent. Draw the step after the approval.");
            }
            if (!mayChange && SharedSteps.isListed(bean)) {
                listed.require(context, bean);
            }
            mayChange = true;
        }

        private void refuseChange(ReadOnlyRun run) {
            String why = "The step %s would change a host, but this run is read-only. The change was not sent."
                    .formatted(context.step());
            readOnlyEnds.stop(run, why);
            throw ApprovedPlan.refusal(StepFailureReason.READ_ONLY_RUN, why);
        }

        private synchronized void checkRead() {
            if (!mayRead && SharedSteps.isListed(bean)) {
                listed.requireRead(context, bean);
            }
            mayRead = true;
        }

        @Override
        public void forget(Target target, String id) {
            context.runner().forget(target, id);
        }

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            return context.runner().stop(target, idPrefix);
        }
    }
}
