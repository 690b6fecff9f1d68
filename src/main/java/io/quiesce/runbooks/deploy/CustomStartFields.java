package io.quiesce.runbooks.deploy;

import io.quiesce.run.Engine;
import io.quiesce.runbooks.rules.model.Originals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.stereotype.Component;

/** Tells whether a runbook's start form has fields unknown to its steps. A person must then fill in the form. */
@Component
public final class CustomStartFields {

    private final Engine engine;
    private final DeployedStart deployed;
    private final Originals runbooks;

    CustomStartFields(Engine engine, DeployedStart deployed, Originals runbooks) {
        this.engine = engine;
        this.deployed = deployed;
        this.runbooks = runbooks;
    }

    /** Takes the id of a runbook. Returns false if that runbook is not deployed. */
    public boolean areAskedBy(String runbook) {
        return !findNames(runbook).isEmpty();
    }

    /** Returns the names of these fields; none if the runbook is not deployed. */
    public List<String> findNames(String runbook) {
        return findNames(runbook, Optional.empty());
    }

    /** @param version the id of a definition; empty for the latest */
    public List<String> findNames(String runbook, Optional<String> version) {
        return read(runbook, version, found -> deployed.conditionsFor(found).fields()).orElse(Set.of()).stream()
                .filter(field -> !isKnown(runbook, field))
                .toList();
    }

    /** Whether the runbook has a plan, so that its start form can offer a plan-only run. */
    public boolean hasPlan(String runbook) {
        return hasPlan(runbook, Optional.empty());
    }

    /** @param version the id of a definition; empty for the latest */
    public boolean hasPlan(String runbook, Optional<String> version) {
        return read(runbook, version, deployed::hasPlan).orElse(false);
    }

    private <T> Optional<T> read(String runbook, Optional<String> version, Function<ProcessDefinition, T> read) {
        var configuration = (ProcessEngineConfigurationImpl) engine.get().getProcessEngineConfiguration();
        return configuration
                .getCommandExecutorTxRequired()
                .execute(context -> context.runWithoutAuthorization(() -> {
                    var definitions = context.getProcessDefinitionManager();
                    ProcessDefinition found = version.isPresent()
                            ? definitions.findLatestProcessDefinitionById(version.get())
                            : definitions.findLatestDefinitionByKeyAndTenantId(runbook, null);
                    return Optional.ofNullable(found).map(read);
                }));
    }

    private boolean isKnown(String runbook, String field) {
        return runbooks.startOf(runbook).filter(start -> start.takes(field)).isPresent();
    }
}
