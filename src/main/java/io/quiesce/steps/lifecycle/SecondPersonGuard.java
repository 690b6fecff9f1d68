package io.quiesce.steps.lifecycle;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.StepKind;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.remote.power.Power;
import io.quiesce.run.approval.ClusterRules;
import io.quiesce.run.step.ActGuard;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepRefused;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.questions.RunStarter;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.release.RunbookVersions.Standing;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook.Outline;
import io.quiesce.steps.support.SharedSteps;
import io.quiesce.steps.support.StepFailureReason;
import java.util.Optional;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.stereotype.Component;

/**
 * Keeps from a cluster that needs a second person what one person alone has written: a runbook that is not released, and
 * a change without an approval. Checks the start, and each step again, since the rule may come in the middle of a run.
 */
@Component
final class SecondPersonGuard implements ActGuard {

    private static final String CLEAN_UP = "cleanUpRun";

    private final ClusterRules rules;
    private final RunbookVersions versions;
    private final DeployedDiagram diagrams;

    SecondPersonGuard(ClusterRules rules, RunbookVersions versions, DeployedDiagram diagrams) {
        this.rules = rules;
        this.versions = versions;
        this.diagrams = diagrams;
    }

    /** @throws RequestRefused if the run could not do its work under the rule */
    void checkStart(ProcessDefinition runbook, String cluster, boolean isReadOnly, Respondent starter) {
        if (!rules.of(cluster).secondPerson()) {
            return;
        }
        Optional<String> refusal = isReadOnly ? Optional.empty() : whyNoApproval(runbook.getId(), cluster, starter);
        refusal.or(() -> unreleased(runbook.getId(), cluster)).ifPresent(why -> {
            throw RequestRefused.wrong(why).ofStart(runbook.getName(), cluster);
        });
        versions.rememberIfShipped(runbook.getId());
    }

    private Optional<String> whyNoApproval(String version, String cluster, Respondent starter) {
        Outline outline = versions.drawn(version).outline();
        if (outline.hasApproval()) {
            return new RunStarter(starter).whyNobody();
        }
        return changesHosts(outline) ? unapproved(version, cluster) : Optional.empty();
    }

    static boolean changesHosts(Outline outline) {
        return outline.acts().stream()
                .anyMatch(act -> !act.bean().equals(CLEAN_UP) && SharedSteps.kindOf(act) == StepKind.change);
    }

    private Optional<String> unreleased(String version, String cluster) {
        return versions.standing(version) == Standing.UNRELEASED
                ? Optional.of(
                        "%s needs a second person, and this edited runbook is not released. An approver can release it at /releases/%s."
                                .formatted(cluster, versions.digest(version)))
                : Optional.empty();
    }

    /** Of the shipped runbooks, only a health check changes hosts without an approval: it restarts what has failed. */
    private Optional<String> unapproved(String version, String cluster) {
        return versions.standing(version) == Standing.SHIPPED
                        || versions.drawn(version).outline().hasApproval()
                ? Optional.empty()
                : Optional.of(
                        "%s needs a second person, and this runbook changes hosts without an approval. Draw Approve plan before its first change."
                                .formatted(cluster));
    }

    /** The steps that end an aborted run send nothing of an editor's, and must always work. */
    @Override
    public CommandRunner guarded(StepContext context, Step step) {
        boolean endsRun =
                step instanceof CleanUpRun || step instanceof CleanUpDeletedRun || step instanceof ReportNodeStates;
        return endsRun ? context.runner() : new Guarded(context);
    }

    private final class Guarded implements CommandRunner {

        private final StepContext context;
        private boolean mayRead;
        private boolean mayChange;

        Guarded(StepContext context) {
            this.context = context;
        }

        @Override
        public CommandResult run(Target target, Command command) {
            check(target.cluster(), command.kind().isAct() || Power.isChange(command));
            return context.runner().run(target, command);
        }

        private synchronized void check(String cluster, boolean isChange) {
            if ((isChange ? mayChange : mayRead) || !rules.of(cluster).secondPerson()) {
                return;
            }
            String version = diagrams.versionOf(context.runId());
            unreleased(version, cluster).ifPresent(why -> refuse(StepFailureReason.NOT_RELEASED, why));
            if (isChange) {
                unapproved(version, cluster).ifPresent(why -> refuse(StepFailureReason.PLAN_NOT_APPROVED, why));
                mayChange = true;
            }
            mayRead = true;
        }

        private void refuse(FailureReason reason, String why) {
            throw new StepRefused(Failure.of(reason, "Check the runbook", why + " The command was not sent.")
                    .skippedBy("Nothing can be skipped here."));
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
