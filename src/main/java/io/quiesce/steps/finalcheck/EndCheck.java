package io.quiesce.steps.finalcheck;

import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.Site;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.runbooks.ResultCheck;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.RuleExemption;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.steps.support.RunScope;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.springframework.stereotype.Component;

/**
 * Judges an end that counts as done. An editor can lead any arrow there, so the place of the token proves nothing.
 * Thread-safe.
 */
@Component
record EndCheck(
        Inventory inventory,
        RunbookVersions versions,
        Decisions decisions,
        SeriesStore series,
        FinalChecks finalChecks,
        PowerStates power,
        PlannedChanges changes,
        List<StackGoal> goals)
        implements ResultCheck {

    private static final Set<String> GIVING_UP = Set.of("reject", "abandon", "abort");

    /** Returns only the first reason, as the later ones follow from it. */
    @Override
    public Optional<String> findFailure(ClusterLock lock, String definitionId, EndEvent end) {
        String result = ExtensionProperty.find(end, "result").orElse("");
        boolean isGood = result.equals("good");
        EndClaim claim = EndClaim.of(Objects.toString(end.getName(), ""), isGood && isWholeShutdown(lock, end));
        if (result.equals("bad") || (result.isEmpty() && claim == EndClaim.NONE)) {
            return Optional.empty();
        }
        DrawnRunbook.Outline outline = versions.drawn(definitionId).outline();
        boolean admitsGaps = result.equals("remarks");
        return checkNodes(lock, claim, outline.actions())
                .or(() -> goals.stream()
                        .flatMap(goal -> goal.findUnmet(lock).stream())
                        .findFirst())
                .or(() -> Optional.of("no arrow leads to its approval").filter(any -> outline.bypassesApproval()))
                .or(() -> checkAnswers(lock, definitionId, admitsGaps))
                .or(() -> admitsGaps ? Optional.empty() : checkTurns(lock, claim))
                .or(() -> Optional.of(changes.findMissing(lock.runId(), outline.actions(), admitsGaps))
                        .filter(missing -> !missing.isEmpty())
                        .map(missing -> "its plan has steps that were not done: " + Naming.firstFew(missing, 3)));
    }

    private boolean isWholeShutdown(ClusterLock lock, EndEvent end) {
        return !lock.settings().containsKey(NodeSelector.NODE)
                && end.getParentElement() instanceof Process process
                && RunbookPurpose.declaredBy(process)
                                .orElseGet(() -> RunbookPurpose.byName(lock.runbook(), lock.cluster(), inventory))
                        == RunbookPurpose.SHUTDOWN;
    }

    private Optional<String> checkNodes(ClusterLock lock, EndClaim claim, List<DrawnAction> actions) {
        Optional<RunScope> scope = inventory.cluster(lock.cluster()).map(cluster -> new RunScope(lock, cluster));
        return switch (claim) {
            case OFF -> scope.flatMap(own -> power.findNotOff(own, actions));
            // a final check has asked the hosts, and names each one that is down
            case BACK ->
                scope.filter(any -> finalChecks.find(lock.runId()).result() == null)
                        .flatMap(power::findNotBack);
            case NONE -> Optional.empty();
        };
    }

    /** After an abandoned phase, a run may end with warnings, or go on by an exception that its approver accepted. */
    private Optional<String> checkAnswers(ClusterLock lock, String definitionId, boolean admitsGaps) {
        return decisions
                .forRun(lock.runId())
                .findLatest(decision -> GIVING_UP.contains(decision.choice()) || decision.is("approve"))
                .filter(last -> !last.is("approve"))
                .filter(last -> !(last.is("abandon") && (admitsGaps || mayIgnoreAbandonment(definitionId))))
                .map(last -> "%s chose to %s it".formatted(last.person(), last.choice()));
    }

    private boolean mayIgnoreAbandonment(String definitionId) {
        return RuleExemption.findAll(new Submission(versions.files(definitionId).files(), Optional.empty())).stream()
                .anyMatch(exception -> exception.rule() == Rule.ABANDONMENT_IGNORED);
    }

    /** The nodes of a site belong to the runs of its clusters, each of which is judged by itself. */
    private Optional<String> checkTurns(ClusterLock lock, EndClaim claim) {
        List<String> left = series.find(lock.runId())
                .map(Series::nodesLeft)
                .or(() -> inventory
                        .site(lock.cluster())
                        .filter(any -> claim != EndClaim.NONE)
                        .map(Site::clusters))
                .orElse(List.of());
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of("the work on %s was not done".formatted(Naming.firstFew(left, 3)));
    }
}
