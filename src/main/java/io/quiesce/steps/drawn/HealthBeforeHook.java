package io.quiesce.steps.drawn;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.StepFailureReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Runs the health check of an unfinished reboot before a later run sends {@code reboot.after} to complete it. The plan
 * of that reboot says whether there is a health check, and which warnings were accepted. Thread-safe.
 */
@Component
record HealthBeforeHook(CheckRunner runner, Plans plans, DeployedDiagram diagrams) implements HookGate {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String SKIPPING = "The hook reboot.after is not run, so its nodes stay out of service.";

    @Override
    public Optional<Outcome> check(Run run, List<Target> targets) {
        List<String> nodes = Target.names(targets);
        List<RecordedCheck> approved = drawsItsOwn(run) ? List.of() : checksOfReboots(run, nodes);
        if (approved.isEmpty()) {
            return Optional.empty();
        }
        RecordedCheck latest = approved.get(0);
        CheckDefinition order = new CheckDefinition(
                String.join(",", nodes),
                true,
                RebootSettings.HEALTH_CHECK,
                TIMEOUT,
                latest.order().unknownWarns(),
                latest.order().worst());
        RecordedCheck now = runner.run(run, latest.id(), latest.name(), order);
        Outcome outcome = CheckGate.judge(now, approved, run.waited(), StepFailureReason.CHECK_BEFORE_FAILED, SKIPPING);
        return outcome instanceof Outcome.Done ? Optional.empty() : Optional.of(outcome);
    }

    /** Whether the run's diagram has its own health check. It is not repeated, as two people may have skipped it. */
    private boolean drawsItsOwn(Run run) {
        return diagrams.readForRun(run.id()).actions().stream()
                .anyMatch(action -> action.stage() == DrawnAction.Stage.LATER
                        && action.spec().command().equals(RebootSettings.HEALTH_CHECK));
    }

    private List<RecordedCheck> checksOfReboots(Run run, List<String> nodes) {
        return run.openChanges().entries().stream()
                .filter(entry -> nodes.contains(entry.change().node())
                        && ChangeProperties.clears(run).contains(entry.change().phrase()))
                .map(OpenChanges.Entry::runId)
                .distinct()
                .filter(runId -> !runId.equals(run.id()))
                .flatMap(runId -> plans.find(runId).stream())
                .flatMap(plan -> plan.document().checks().stream())
                .filter(check -> check.order().command().equals(RebootSettings.HEALTH_CHECK))
                .toList();
    }
}
