package io.quiesce.runbooks.release;

import io.quiesce.run.gate.GateRefusal;
import io.quiesce.run.gate.RunbookTerms;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.release.RunbookVersions.Standing;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Tells the gate what a run's deployed runbook demands. If a cluster needs a second person, an edited runbook may send
 * commands to it only once it is released. The gate asks at each step, because that rule may be switched on in the
 * middle of a run. Thread-safe.
 */
@Component
public final class DeployedTerms implements RunbookTerms {

    private static final String TITLE = "Check the runbook";
    private static final String NOT_SENT = " The command was not sent.";

    private final ClusterRules rules;
    private final RunbookVersions versions;
    private final DeployedDiagram diagrams;

    DeployedTerms(ClusterRules rules, RunbookVersions versions, DeployedDiagram diagrams) {
        this.rules = rules;
        this.versions = versions;
        this.diagrams = diagrams;
    }

    @Override
    public boolean hasApproval(String runId) {
        return diagrams.readForRun(runId).runbook().outline().hasApproval();
    }

    /** Returns why the latest version of an active run's runbook could not run on this cluster. */
    public Optional<String> refusalOfLatest(String runId, String cluster) {
        return rules.find(cluster).secondPerson()
                ? unreleased(diagrams.latestLike(diagrams.versionOf(runId)), cluster)
                : Optional.empty();
    }

    @Override
    public boolean hasPlan(String runId) {
        return diagrams.readForRun(runId).runbook().outline().hasPreflight();
    }

    @Override
    public Optional<StepRefusedException> secondPersonRefusal(String runId, String cluster, boolean isChange) {
        if (!rules.find(cluster).secondPerson()) {
            return Optional.empty();
        }
        String version = diagrams.versionOf(runId);
        return unreleased(version, cluster)
                .map(why -> GateRefusal.NOT_RELEASED.because(TITLE, why + NOT_SENT))
                .or(() -> unapproved(version, cluster)
                        .filter(why -> isChange)
                        .map(why -> GateRefusal.PLAN_NOT_APPROVED.because(TITLE, why + NOT_SENT)));
    }

    public Optional<String> unreleased(String version, String cluster) {
        return versions.standing(version) == Standing.UNRELEASED
                ? Optional.of(
                        "%s needs a second person, and this edited runbook is not released. An approver can release it at /releases/%s."
                                .formatted(cluster, versions.releaseDigest(version)))
                : Optional.empty();
    }

    /**
     * Returns why an edited runbook without an approval may not change hosts; empty for other runbooks. Shipped ones
     * are exempt: among them, only a health check changes hosts without an approval, to restart what has failed.
     */
    public Optional<String> unapproved(String version, String cluster) {
        return versions.isShipped(version) || versions.drawn(version).outline().hasApproval()
                ? Optional.empty()
                : Optional.of(
                        "%s needs a second person, and this runbook changes hosts without an approval. Draw Approve plan before its first change."
                                .formatted(cluster));
    }
}
