package io.quiesce.web.pages;

import io.quiesce.automation.status.Readinesses;
import io.quiesce.core.facts.Readiness;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import java.util.List;
import java.util.Optional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Tells programs whether the scheduled runbooks could be approved today. */
@RestController
record ReadinessApi(Readinesses readinesses, Inventory inventory) {

    @GetMapping("/readiness")
    List<Readiness> list(@RequestParam Optional<String> cluster) {
        return cluster.map(this::findByCluster).orElseGet(readinesses::findAll);
    }

    private List<Readiness> findByCluster(String cluster) {
        if (inventory.clusterOrSite(cluster).isEmpty()) {
            throw RequestRefused.unknown("cluster", cluster);
        }
        return readinesses.findByCluster(cluster);
    }
}
