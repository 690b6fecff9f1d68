package io.quiesce.runbooks.deploy;

import java.util.List;

/** The result of one attempt to deploy a runbook from a folder. */
sealed interface DeploymentOutcome {

    /** The runbook has just been deployed, or needed no deployment. */
    record UpToDate(boolean deployed) implements DeploymentOutcome {}

    /** The deployed version stays in effect. The list has an entry for each fault. */
    record Undeployable(List<String> why) implements DeploymentOutcome {}

    /** Try again later: the database is unavailable, or another engine is deploying the runbook. */
    record RetryLater(RuntimeException why) implements DeploymentOutcome {}
}
