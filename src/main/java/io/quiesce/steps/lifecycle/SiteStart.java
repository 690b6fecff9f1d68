package io.quiesce.steps.lifecycle;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.steps.support.LeaveOut;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What sets the start of a site's runbook apart from that of a cluster's. Pure. */
final class SiteStart {

    private static final String SITE = "site";

    private SiteStart() {}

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
