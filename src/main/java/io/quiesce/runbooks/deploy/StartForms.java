package io.quiesce.runbooks.deploy;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.forms.FormLists;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.engine.impl.persistence.deploy.Deployer;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.springframework.stereotype.Component;

/** Writes the inventory's lists into the forms of every new deployment, after the check and before it is stored. */
@Component
public final class StartForms implements Deployer {

    private final Inventory inventory;

    StartForms(Inventory inventory) {
        this.inventory = inventory;
    }

    @Override
    public void deploy(DeploymentEntity deployment) {
        if (!deployment.isNew()) {
            return;
        }
        Map<String, String> diagrams = new TreeMap<>();
        deployment.getResources().values().stream()
                .filter(resource -> resource.getName().endsWith("bpmn")
                        || resource.getName().endsWith("bpmn20.xml"))
                .forEach(resource -> diagrams.put(resource.getName(), text(resource)));
        List<String> runbooks = Runbook.among(diagrams, Map.of(), Map.of()).stream()
                .map(Runbook::id)
                .toList();
        deployment.getResources().values().stream()
                .filter(resource -> resource.getName().endsWith("form"))
                .forEach(form -> form.setBytes(filled(text(form), runbooks).getBytes(StandardCharsets.UTF_8)));
    }

    private static String text(ResourceEntity resource) {
        return new String(resource.getBytes(), StandardCharsets.UTF_8);
    }

    /** Fills in the lists for these runbooks. Leaves an unreadable form for the deployment check to report. */
    public String filled(String form, Collection<String> runbooks) {
        List<Cluster> clusters = inventory.clustersAndSites().stream()
                .filter(cluster -> runbooks.stream().anyMatch(cluster.stack()::ownsRunbook))
                .toList();
        return FormLists.fillIn(form, clusters);
    }
}
