package io.quiesce.web.rest;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.automation.status.MaintenanceWindows;
import io.quiesce.core.api.Check;
import io.quiesce.core.api.ClusterEntry;
import io.quiesce.core.api.HoldEntry;
import io.quiesce.core.api.HoldRequest;
import io.quiesce.core.api.LiftRequest;
import io.quiesce.core.api.NextWindow;
import io.quiesce.core.api.Remedy;
import io.quiesce.core.api.Routes;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.DueReboots;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.web.control.HoldRequests;
import io.quiesce.web.live.NextRun;
import io.quiesce.web.overview.ClusterRow;
import io.quiesce.web.overview.ClusterRows;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The state of clusters, and their holds. */
@RestController
record ClusterApi(
        Inventory inventory,
        ClusterStatus status,
        Holds holds,
        HoldRequests holdRequests,
        ClusterRows rows,
        MaintenanceWindows windows) {

    @Operation(summary = "List the clusters with their last known state. Contacts no host.")
    @GetMapping(Routes.CLUSTERS)
    List<ClusterEntry> listClusters() {
        return entries(inventory.clusters());
    }

    @Operation(summary = "Read the last known state of a cluster.")
    @GetMapping(Routes.CLUSTER)
    ClusterEntry readCluster(@PathVariable String cluster) {
        return entries(List.of(named(cluster))).getFirst();
    }

    @Operation(summary = "Ask for a new state. Poll the cluster until checking is false.")
    @PostMapping(Routes.CHECK)
    @ResponseStatus(HttpStatus.ACCEPTED)
    ClusterEntry checkCluster(@PathVariable String cluster, Visitor visitor) {
        visitor.require(Privilege.CHECK);
        status.request(named(cluster).name(), visitor.person());
        return readCluster(cluster);
    }

    @Operation(summary = "Put a cluster on hold. The answer is 409 if it is on hold already.")
    @PostMapping(path = Routes.HOLD, consumes = MediaType.APPLICATION_JSON_VALUE)
    ClusterEntry placeHold(@PathVariable String cluster, @RequestBody HoldRequest request, Visitor visitor) {
        holdRequests.place(cluster, request.until(), request.reason(), visitor);
        return readCluster(cluster);
    }

    @Operation(summary = "Lift the hold of a cluster. The answer is 409 if it has none.")
    @PostMapping(path = Routes.LIFT_HOLD, consumes = MediaType.APPLICATION_JSON_VALUE)
    ClusterEntry liftHold(@PathVariable String cluster, @RequestBody LiftRequest request, Visitor visitor) {
        holdRequests.lift(named(cluster).name(), request.reason(), visitor);
        return readCluster(cluster);
    }

    private Cluster named(String name) {
        return inventory.cluster(name).orElseThrow(() -> RequestRefused.unknown("cluster", name));
    }

    private List<ClusterEntry> entries(List<Cluster> clusters) {

        Map<String, Hold> held = holds.findAll();
        Map<String, NextWindow> next = windows.findNext();
        return rows.find(clusters.stream().map(Cluster::name).toList()).stream()
                .map(row -> entry(row, holdEntry(held.get(row.name())), next.get(row.name())))
                .toList();
    }

    private static ClusterEntry entry(ClusterRow row, @Nullable HoldEntry hold, @Nullable NextWindow window) {
        Optional<ClusterState> state = row.lastState();
        return new ClusterEntry(
                row.name(),
                row.stack().id(),
                state.map(ClusterState::service)
                        .orElse(ClusterState.Service.UNKNOWN)
                        .word(),
                state.filter(ClusterState::shutDown).isPresent(),
                state.map(its -> its.problems().stream()
                                .map(CheckResult::sentence)
                                .findFirst()
                                .orElse(""))
                        .orElse("The cluster has not been checked yet."),
                state.map(ClusterState::checkedAt).orElse(null),
                state.map(ClusterState::lastAnswerAt).orElse(null),
                row.isBeingChecked(),
                remedy(row.next().map(NextRun::remedy)),
                state.stream()
                        .flatMap(its -> its.checks().stream().map(check -> check(check, its)))
                        .toList(),
                Stream.concat(row.left().warnings().stream(), row.left().stillInEffect().stream())
                        .toList(),
                RunBodies.nodes(row.nodes()),
                state.map(ClusterState::reboots).map(DueReboots::needed).orElse(List.of()),
                row.heldBy().orElse(null),
                hold,
                window);
    }

    private @Nullable HoldEntry holdEntry(@Nullable Hold hold) {
        return hold == null
                ? null
                : new HoldEntry(
                        hold.until().toString(),
                        hold.isOverdue(holdRequests.today()),
                        hold.reason(),
                        hold.person(),
                        hold.placedAt());
    }

    private static Check check(CheckResult check, ClusterState state) {
        return new Check(
                check.name(),
                check.subject(),
                RunBodies.word(check.status()),
                check.sentence(),
                check.status() == CheckStatus.OK ? null : state.since(check),
                items(check.objects()),
                items(check.nodes()),
                remedy(Optional.ofNullable(check.remedy())),
                check.advice(),
                check.output());
    }

    private static List<Check.Item> items(List<CheckResult.Item> items) {
        return items.stream()
                .map(item -> new Check.Item(item.name(), item.detail()))
                .toList();
    }

    private static @Nullable Remedy remedy(Optional<io.quiesce.core.facts.Remedy> remedy) {
        return remedy.map(its -> new Remedy(its.runbook(), its.node())).orElse(null);
    }
}
