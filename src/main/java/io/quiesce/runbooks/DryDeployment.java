package io.quiesce.runbooks;

import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.deploy.DeploymentCheck;
import io.quiesce.runbooks.deploy.EngineFaults;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;

/** Puts a runbook through the check and the parser of a deployment, without a database. Thread-safe. */
public final class DryDeployment {

    private final DeploymentCheck check;
    private final RunbookParseListener listener;

    public DryDeployment(DeploymentCheck check, Inventory inventory) {
        this.check = check;
        this.listener = RunbookParseListener.withoutBeans(inventory);
    }

    public List<Violation> violations(Runbook runbook) {
        return EngineFaults.withParserOnly(listener, () -> check.violations(runbook));
    }
}
