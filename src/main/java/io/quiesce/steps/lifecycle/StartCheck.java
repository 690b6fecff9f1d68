package io.quiesce.steps.lifecycle;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.runbooks.deploy.DeployedStart;
import io.quiesce.runbooks.release.StoredFaults;
import io.quiesce.runbooks.release.StoredRunbooks;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.runbooks.rules.model.StartConditions;
import io.quiesce.steps.planning.LateStart;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.StartFields;
import io.quiesce.steps.support.StartSetting;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Checks the variables of a start against the runbook and the inventory. Changes nothing. */
@Component
record StartCheck(
        KnownRunbooks runbooks,
        DeployedStart deployed,
        Inventory inventory,
        Clock clock,
        StoredRunbooks stored,
        Battery battery) {

    /**
     * @param furtherFields the values of the fields that an editor added to the start form
     * @param readOnly empty if the run needs the cluster lock
     * @param window empty if it begins at once
     */
    record CheckedStart(
            StartVariables variables,
            Map<String, @Nullable Object> furtherFields,
            Optional<ReadOnlyRun.Kind> readOnly,
            Optional<TimeWindow> window) {}

    /** @throws RequestRefused if the run may not start with these variables */
    CheckedStart check(ProcessDefinition definition, Map<String, @Nullable Object> variables) {
        String runbook = definition.getKey();
        Map<String, @Nullable Object> given =
                inventory.isSiteRunbook(runbook) ? SiteStart.withCluster(variables) : variables;
        StartConditions conditions = deployed.conditionsFor(definition);
        Map<String, @Nullable Object> further = runbooks.furtherFields(runbook, given, conditions.fields());
        Map<String, StartSetting> ofSteps = new TreeMap<>(RebootOption.settingsFor(conditions.steps()));
        ofSteps.putAll(SeriesOptions.settingsFor(conditions.steps()));
        further.keySet().removeAll(ofSteps.keySet());
        Map<String, @Nullable Object> builtIn = new TreeMap<>(given);
        builtIn.keySet().removeAll(further.keySet());
        if (runbook.startsWith(Stack.CHECKS)) {
            builtIn.putIfAbsent("reason", "Check on request");
        }
        Optional<TimeWindow> window = takeWindow(builtIn, ofSteps.containsKey(SeriesOptions.NOT_AFTER));
        StartVariables start = runbooks.checkStart(runbook, builtIn, ofSteps);
        Optional<String> refusal = refusal(runbook, start, conditions)
                .or(() -> brokenDiagram(definition, start.cluster()))
                .or(() -> missingPlan(definition, start))
                .or(() -> window.flatMap(any -> cannotWait(definition, conditions)));
        if (refusal.isPresent()) {
            throw RequestRefused.wrong(refusal.get()).forStart(definition.getName(), start.cluster());
        }
        Optional<ReadOnlyRun.Kind> readOnly = readOnlyKind(runbook, start);
        return new CheckedStart(start, further, readOnly, window.filter(any -> readOnly.isEmpty()));
    }

    /**
     * Removes the start window from the variables and returns it. A series keeps {@code notAfter}, as an absolute time,
     * because it begins no turn after that.
     */
    private Optional<TimeWindow> takeWindow(Map<String, @Nullable Object> variables, boolean isSeries) {
        String notBefore =
                Objects.toString(variables.remove(WaitingRun.NOT_BEFORE), "").strip();
        if (notBefore.isEmpty()) {
            return Optional.empty();
        }
        String notAfter =
                Objects.toString(variables.remove(SeriesOptions.NOT_AFTER), "").strip();
        TimeWindow window = TimeWindow.of(notBefore, notAfter, clock.instant());
        window.notAfter()
                .filter(any -> isSeries)
                .ifPresent(end -> variables.put(SeriesOptions.NOT_AFTER, end.toString()));
        return Optional.of(window);
    }

    private Optional<String> brokenDiagram(ProcessDefinition runbook, String cluster) {
        boolean isShutdown = Originals.isOriginalOrCopy(
                runbook.getKey(), inventory.require(cluster).stack().shutdownRunbook());
        return stored.findFaults(runbook.getId())
                .filter(StoredFaults::isRefused)
                .flatMap(faults -> {
                    if (!isShutdown || !faults.startsOnBattery()) {
                        return Optional.of(faults.text());
                    }
                    return battery.onBatterySince(cluster).isPresent()
                            ? Optional.empty()
                            : Optional.of(faults.text()
                                    + " On battery it would start all the same, but might leave nodes on.");
                });
    }

    private Optional<String> cannotWait(ProcessDefinition runbook, StartConditions conditions) {
        return deployed.hasPlan(runbook) && conditions.steps().contains(LateStart.STEP)
                ? Optional.empty()
                : Optional.of(
                        "%s is given, but the runbook '%s' cannot wait. It needs a plan, and the step Recheck plan if old after its approval."
                                .formatted(StartFields.label("notBefore"), runbook.getKey()));
    }

    private Optional<String> missingPlan(ProcessDefinition runbook, StartVariables start) {
        return start.planOnly() && !deployed.hasPlan(runbook)
                ? Optional.of("%s is true, but the runbook '%s' has no plan to approve."
                        .formatted(StartFields.label("planOnly"), runbook.getKey()))
                : Optional.empty();
    }

    private Optional<ReadOnlyRun.Kind> readOnlyKind(String runbook, StartVariables start) {
        if (inventory.require(start.cluster()).stack().isStatusRunbook(runbook)) {
            return Optional.of(ReadOnlyRun.Kind.STATUS);
        }
        if (inventory.require(start.cluster()).stack().isCheckRunbook(runbook)) {
            return Optional.of(ReadOnlyRun.Kind.CHECK);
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
        if (!cluster.stack().takesRunbook(runbook)) {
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

    /** What sets the start of a site's runbook apart from that of a cluster's. Pure. */
    private static final class SiteStart {

        private static final String SITE = "site";

        /**
         * Accepts {@code site} as an alias of {@code cluster}. If both are given, {@code site} is later refused as unknown.
         */
        static Map<String, @Nullable Object> withCluster(Map<String, @Nullable Object> given) {
            Map<String, @Nullable Object> renamed = new TreeMap<>(given);
            if (given.containsKey(SITE) && !given.containsKey("cluster")) {
                renamed.put("cluster", renamed.remove(SITE));
            }
            return renamed;
        }

        static Optional<String> refusal(Inventory inventory, StartVariables start) {
            Optional<Site> site = inventory.site(start.cluster());
            if (site.isEmpty()) {
                String sites = inventory.sites().stream().map(Site::name).collect(Collectors.joining(", "));
                return Optional.of("There is no site '%s'; the inventory has %s.".formatted(start.cluster(), sites));
            }
            List<String> clusters = site.get().clusters();
            return LeaveOut.of(start.settings().getOrDefault(LeaveOut.SETTING, "")).names().stream()
                    .filter(name -> !clusters.contains(name))
                    .sorted()
                    .findFirst()
                    .map(name -> "The site '%s' has no cluster '%s' that could be left out; it has %s."
                            .formatted(start.cluster(), name, String.join(", ", clusters)));
        }
    }
}
