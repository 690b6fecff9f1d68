package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.StepKind;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.questions.RunStarter;
import io.quiesce.runbooks.release.DeployedTerms;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook.Outline;
import java.util.Optional;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.stereotype.Component;

/** Refuses the start of a run that the gate would stop, on a cluster that needs a second person. */
@Component
record SecondPersonStart(ClusterRules rules, RunbookVersions versions, DeployedTerms terms) {

    private static final String CLEAN_UP = "cleanUpRun";

    /** @throws RequestRefused if the run could not do its work under the rule */
    void checkStart(ProcessDefinition runbook, String cluster, boolean isReadOnly, Respondent starter) {
        if (!rules.find(cluster).secondPerson()) {
            return;
        }
        Optional<String> refusal = isReadOnly ? Optional.empty() : whyNoApproval(runbook.getId(), cluster, starter);
        refusal.or(() -> terms.unreleased(runbook.getId(), cluster)).ifPresent(why -> {
            throw RequestRefused.wrong(why).forStart(runbook.getName(), cluster);
        });
        versions.rememberIfShipped(runbook.getId());
    }

    private Optional<String> whyNoApproval(String version, String cluster, Respondent starter) {
        Outline outline = versions.drawn(version).outline();
        if (outline.hasApproval()) {
            return new RunStarter(starter).whyNobody();
        }
        return changesHosts(outline) ? terms.unapproved(version, cluster) : Optional.empty();
    }

    static boolean changesHosts(Outline outline) {
        return outline.actions().stream()
                .anyMatch(action ->
                        !action.bean().equals(CLEAN_UP) && action.spec().kind() == StepKind.change);
    }
}
