package io.quiesce.status;

import io.quiesce.inventory.Stack;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Finds out which runbooks are deployed. Thread-safe. */
@Component
final class StatusRunbooks {

    private final ObjectProvider<RepositoryService> repository;

    StatusRunbooks(ObjectProvider<RepositoryService> repository) {
        this.repository = repository;
    }

    /** Returns the stack's own status runbook, or else the generic one. */
    Optional<String> of(Stack stack) {
        return Stream.of(stack.statusRunbook(), Stack.GENERIC_STATUS)
                .filter(this::isDeployed)
                .findFirst();
    }

    boolean isDeployed(String runbook) {
        return repository
                        .getObject()
                        .createProcessDefinitionQuery()
                        .processDefinitionKey(runbook)
                        .withoutTenantId()
                        .count()
                > 0;
    }
}
