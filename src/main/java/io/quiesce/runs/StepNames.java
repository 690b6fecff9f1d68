package io.quiesce.runs;

import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.RepositoryServiceImpl;
import org.camunda.bpm.engine.impl.pvm.PvmActivity;
import org.camunda.bpm.engine.impl.pvm.ReadOnlyProcessDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Looks up step names in the diagram, because the history lacks steps that failed to start. Call it outside a
 * transaction, because an unreadable diagram would cause a rollback. Thread-safe.
 */
@Component
final class StepNames {

    private static final Logger log = LoggerFactory.getLogger(StepNames.class);

    private final RepositoryService repository;
    private final IdentityService identity;

    StepNames(RepositoryService repository, IdentityService identity) {
        this.repository = repository;
        this.identity = identity;
    }

    /** @return the id of the activity if the diagram has no name for it */
    String of(String definition, String activity) {
        try {
            ReadOnlyProcessDefinition diagram = Visitor.bypassingRights(
                    identity, () -> ((RepositoryServiceImpl) repository).getDeployedProcessDefinition(definition));
            PvmActivity step = diagram.findActivity(activity.replace("#multiInstanceBody", ""));
            Object name = step == null ? null : step.getProperty("name");
            return name == null || name.toString().isBlank() ? activity : name.toString();
        } catch (RuntimeException unreadable) {
            log.warn("the diagram {} cannot be read: {}", definition, unreadable.toString());
            return activity;
        }
    }
}
