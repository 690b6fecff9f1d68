package io.quiesce.web.control;

import io.quiesce.runbooks.deploy.CustomStartFields;
import io.quiesce.runbooks.deploy.StartForms;
import io.quiesce.runbooks.forms.FormReader;
import io.quiesce.web.visitor.Visitor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.springframework.stereotype.Component;

/** Reads the start form of a runbook's latest version. Thread-safe. */
@Component
public final class StartFormReader {

    private final RepositoryService repository;
    private final FormService forms;
    private final IdentityService identity;
    private final CustomStartFields runbooks;
    private final StartForms lists;
    private final FormReader reader = new FormReader();

    StartFormReader(
            RepositoryService repository,
            FormService forms,
            IdentityService identity,
            CustomStartFields runbooks,
            StartForms lists) {
        this.repository = repository;
        this.forms = forms;
        this.identity = identity;
        this.runbooks = runbooks;
        this.lists = lists;
    }

    /**
     * @param given values that replace the form's defaults
     * @return empty if the runbook has no Camunda form, or one that only Tasklist can show
     */
    public Optional<StartForm> read(String runbook, String cluster, Map<String, String> given) {
        return Visitor.bypassingRights(identity, () -> deployedForm(runbook))
                // the deployed lists follow a change of the inventory only after some seconds
                .map(json -> lists.filled(json, List.of(runbook)))
                .flatMap(json -> StartForm.read(reader, json, cluster, given))
                .map(form -> runbooks.hasPlan(runbook) ? form.withPlanOnly() : form);
    }

    private Optional<String> deployedForm(String runbook) {
        String definition = repository
                .createProcessDefinitionQuery()
                .processDefinitionKey(runbook)
                .withoutTenantId()
                .latestVersion()
                .singleResult()
                .getId();
        if (forms.getStartFormData(definition).getCamundaFormRef() == null) {
            return Optional.empty();
        }
        try (InputStream form = forms.getDeployedStartForm(definition)) {
            return Optional.of(new String(form.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("the start form of " + definition + " cannot be read", e);
        }
    }
}
