package io.quiesce.run.lock;

import io.quiesce.inventory.ApprovalKeys;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Finds the approval rules in force. They follow the inventory file at once, so do not cache them. Thread-safe. */
@Component
public final class ClusterRules {

    private final ApprovalKeys defaults;
    private final Inventory inventory;
    private final ClusterLocks locks;

    ClusterRules(ApprovalSettings settings, Inventory inventory, ClusterLocks locks) {
        this.defaults = settings.keys();
        this.inventory = inventory;
        this.locks = locks;
    }

    /** A site has the rules of all its clusters, and adds its own. An unknown name has the defaults. */
    public ApprovalRules find(String clusterOrSite) {
        Inventory.Entries now = inventory.entries();
        return new Inventory(now)
                .site(clusterOrSite)
                .map(site -> siteRules(site, now))
                .orElseGet(() -> clusterRules(clusterOrSite, now));
    }

    /** A run that has no cluster, or has ended and released it, has the defaults. */
    public ApprovalRules findByRun(String runId) {
        return find(locks.findByRun(runId).map(ClusterLock::cluster).orElse("this run"));
    }

    /** Returns the rules of all clusters and sites together. */
    public ApprovalRules findCombined() {
        return ApprovalRules.allOf(inventory.clustersAndSites().stream()
                .map(cluster -> find(cluster.name()))
                .toList());
    }

    /** Whether any rule names a group. Sends no query. */
    public boolean namesGroups() {
        return !defaults.groups().isEmpty()
                || inventory.entries().approvals().values().stream()
                        .anyMatch(keys -> !keys.groups().isEmpty());
    }

    /** Describes the default rules, followed by the overrides of each cluster and site. */
    public String asWritten() {
        Stream<String> own = new TreeMap<>(inventory.entries().approvals())
                .entrySet().stream()
                        .filter(each -> !each.getValue().equals(ApprovalKeys.NONE))
                        .map(each -> each.getKey() + ": " + words(each.getValue()));
        return Stream.concat(Stream.of("by default: " + words(defaults)), own).collect(Collectors.joining("; "));
    }

    private static String words(ApprovalKeys keys) {
        Stream<String> groups = new TreeMap<>(keys.groups())
                .entrySet().stream()
                        .map(each -> "%s by %s"
                                .formatted(
                                        each.getKey().key(),
                                        each.getValue().isEmpty()
                                                ? "any group"
                                                : String.join(" or ", each.getValue())));
        Stream<String> secondPerson =
                keys.secondPerson().map(isOn -> isOn ? "a second person" : "no second person").stream();
        return Stream.concat(secondPerson, groups).collect(Collectors.joining(", "));
    }

    private ApprovalRules clusterRules(String name, Inventory.Entries now) {
        return ApprovalRules.of(name, written(name, now).withDefaults(defaults));
    }

    private ApprovalRules siteRules(Site site, Inventory.Entries now) {
        List<ApprovalRules> parts = new ArrayList<>();
        parts.add(ApprovalRules.of(site.name(), written(site.name(), now)));
        site.clusters().forEach(cluster -> parts.add(clusterRules(cluster, now)));
        return ApprovalRules.allOf(parts);
    }

    private static ApprovalKeys written(String name, Inventory.Entries now) {
        return now.approvals().getOrDefault(name, ApprovalKeys.NONE);
    }
}
