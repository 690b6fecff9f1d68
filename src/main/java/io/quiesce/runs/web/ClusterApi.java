package io.quiesce.runs.web;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.plan.Caution;
import io.quiesce.plan.CheckResult;
import io.quiesce.plan.CheckStatus;
import io.quiesce.plan.ClusterState;
import io.quiesce.plan.Remedy;
import io.quiesce.runs.visitor.Privilege;
import io.quiesce.runs.visitor.RunRefused;
import io.quiesce.runs.visitor.Visitor;
import io.quiesce.status.ClusterStatus;
import io.quiesce.transcript.Cautions;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The JSON API for the state of clusters. */
@RestController
final class ClusterApi {

    private final Inventory inventory;
    private final ClusterStatus status;
    private final Cautions cautions;

    ClusterApi(Inventory inventory, ClusterStatus status, Cautions cautions) {
        this.inventory = inventory;
        this.status = status;
        this.cautions = cautions;
    }

    /**
     * @param checkedAt null if the cluster was never checked
     * @param checking whether a newer state is on its way
     * @param warnings what people must know before the next step
     */
    record ShownState(
            String cluster,
            String stack,
            String state,
            String reason,
            @Nullable Instant checkedAt,
            @Nullable Instant lastAnswerAt,
            boolean checking,
            @Nullable Remedy remedy,
            List<ShownCheck> checks,
            List<String> warnings) {}

    /** @param since null if the check is OK */
    record ShownCheck(
            String name,
            String subject,
            String status,
            String sentence,
            @Nullable Instant since,
            List<CheckResult.Item> objects,
            List<CheckResult.Item> nodes,
            @Nullable Remedy remedy,
            @Nullable String advice,
            String output) {

        static ShownCheck of(CheckResult check, ClusterState state) {
            return new ShownCheck(
                    check.name(),
                    check.subject(),
                    check.status().name().toLowerCase(Locale.ROOT),
                    check.sentence(),
                    check.status() == CheckStatus.OK ? null : state.since(check),
                    check.objects(),
                    check.nodes(),
                    check.remedy(),
                    check.advice(),
                    check.output());
        }
    }

    @GetMapping("/clusters")
    List<ShownState> all(Visitor visitor) {
        visitor.require(Privilege.SEE_RUNS);
        return shown(inventory.clusters());
    }

    @GetMapping("/clusters/{name}")
    ShownState one(@PathVariable String name, Visitor visitor) {
        visitor.require(Privilege.SEE_RUNS);
        return shown(List.of(cluster(name))).get(0);
    }

    /** Answers at once, with the state that is known so far. */
    @PostMapping("/clusters/{name}/check")
    ResponseEntity<ShownState> check(@PathVariable String name, Visitor visitor) {
        visitor.require(Privilege.CHECK);
        status.request(cluster(name).name(), visitor.person());
        return ResponseEntity.accepted().body(one(name, visitor));
    }

    private Cluster cluster(String name) {
        return inventory.cluster(name).orElseThrow(() -> RunRefused.unknown("cluster", name));
    }

    private List<ShownState> shown(List<Cluster> clusters) {
        // first, so that "not checking" never comes with a state from before the check
        Set<String> checking = status.beingChecked();
        Map<String, ClusterState> states = status.all();
        List<Caution> open = cautions.open();
        return clusters.stream()
                .map(cluster -> shown(
                        cluster,
                        Optional.ofNullable(states.get(cluster.name())),
                        checking.contains(cluster.name()),
                        open))
                .toList();
    }

    private static ShownState shown(
            Cluster cluster, Optional<ClusterState> state, boolean checking, List<Caution> open) {
        return new ShownState(
                cluster.name(),
                cluster.stack().id(),
                state.map(ClusterState::service)
                        .orElse(ClusterState.Service.UNKNOWN)
                        .word(),
                state.map(its -> its.problems().stream()
                                .map(CheckResult::sentence)
                                .findFirst()
                                .orElse(""))
                        .orElse("The cluster has not been checked yet."),
                state.map(ClusterState::checkedAt).orElse(null),
                state.map(ClusterState::lastAnswerAt).orElse(null),
                checking,
                state.flatMap(ClusterState::remedy).orElse(null),
                state.stream()
                        .flatMap(its -> its.checks().stream().map(check -> ShownCheck.of(check, its)))
                        .toList(),
                open.stream()
                        .filter(caution -> caution.cluster().equals(cluster.name()))
                        .map(Caution::text)
                        .distinct()
                        .toList());
    }
}
