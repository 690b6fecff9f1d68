package io.quiesce.steps.lifecycle;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lease.ReadOnlyRun;
import io.quiesce.runbooks.deploy.DeployedStart;
import io.quiesce.runbooks.rules.model.StartConditions;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.StartSetting;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Checks the variables of a start against the runbook and the inventory. Changes nothing. */
@Component
final class StartCheck {

    private final KnownRunbooks runbooks;
    private final DeployedStart deployed;
    private final Inventory inventory;

    StartCheck(KnownRunbooks runbooks, DeployedStart deployed, Inventory inventory) {
        this.runbooks = runbooks;
        this.deployed = deployed;
        this.inventory = inventory;
    }

    /**
     * @param furtherFields the values of the fields that an editor added to the start form
     * @param readOnly empty if the run needs the cluster lock
     */
    record CheckedStart(
            StartVariables variables,
            Map<String, @Nullable Object> furtherFields,
            Optional<ReadOnlyRun.Kind> readOnly) {}

    /** @throws RequestRefused if the run may not start with these variables */
    CheckedStart check(ProcessDefinition definition, Map<String, @Nullable Object> variables) {
        String runbook = definition.getKey();
        Map<String, @Nullable Object> given =
                inventory.isSiteRunbook(runbook) ? SiteStart.withCluster(variables) : variables;
        StartConditions conditions = deployed.of(definition);
        Map<String, @Nullable Object> further = runbooks.furtherFields(runbook, given, conditions.fields());
        Map<String, StartSetting> ofSteps = new TreeMap<>(RebootOption.settingsFor(conditions.steps()));
        ofSteps.putAll(SeriesOptions.settingsFor(conditions.steps()));
        further.keySet().removeAll(ofSteps.keySet());
        Map<String, @Nullable Object> builtIn = new TreeMap<>(given);
        builtIn.keySet().removeAll(further.keySet());
        StartVariables start = runbooks.checkStart(runbook, builtIn, ofSteps);
        Optional<String> refusal = refusal(runbook, start, conditions).or(() -> missingPlan(definition, start));
        if (refusal.isPresent()) {
            throw RequestRefused.wrong(refusal.get()).ofStart(definition.getName(), start.cluster());
        }
        return new CheckedStart(start, further, readOnlyKind(runbook, start));
    }

    private Optional<String> missingPlan(ProcessDefinition runbook, StartVariables start) {
        return start.planOnly() && !deployed.hasPlan(runbook)
                ? Optional.of("The variable 'planOnly' is true, but the runbook '%s' has no plan to approve."
                        .formatted(runbook.getKey()))
                : Optional.empty();
    }

    private Optional<ReadOnlyRun.Kind> readOnlyKind(String runbook, StartVariables start) {
        if (inventory.require(start.cluster()).stack().isStatusRunbook(runbook)) {
            return Optional.of(ReadOnlyRun.Kind.STATUS);
        }
        return start.planOnly() ? Optional.of(ReadOnlyRun.Kind.PLAN_ONLY) : Optional.empty();
    }

    private Optional<String> refusal(String runbook, StartVariables start, StartConditions conditions) {
        if (inventory.isSiteRunbook(runbook)) {
            return SiteStart.refusal(inventory, start);
        }
        if (inventory.cluster(start.cluster()).isEmpty()) {
            String clusters = inventory.clusters().stream().map(Cluster::name).collect(Collectors.joining(", "));
            return Optional.of("There is no cluster '%s'; the inventory has %s.".formatted(start.cluster(), clusters));
        }
        Cluster cluster = inventory.require(start.cluster());
        if (!cluster.stack().isOf(runbook) && !cluster.stack().isStatusRunbook(runbook)) {
            return Optional.of("The cluster '%s' runs %s, and the runbook '%s' is not for that stack."
                    .formatted(cluster.name(), cluster.stack().id(), runbook));
        }
        LeaveOut leaveOut = LeaveOut.of(start.settings().getOrDefault(LeaveOut.SETTING, ""));
        return conditions
                .refusal(cluster)
                .or(() -> start.nodeRefusal(runbook, cluster, conditions.takesBatches()))
                .or(() -> leaveOut.refusal(cluster, start.nodes()))
                .or(() -> new SeriesOptions(start.settings()).refusal(cluster))
                .or(() -> RebootOption.refusal(start.settings(), cluster, start.nodes()));
    }
}
