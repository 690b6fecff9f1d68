package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Names;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.WrittenDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the sites of an inventory, and records every fault. */
final class SiteReader {

    private static final String BATTERY = "a time such as 15m, from 1 second to 1 day";

    private final List<Cluster> clusters;
    private final Map<String, String> takenNames;
    private final ApprovalReader approvals;

    /** @param takenNames the path of each cluster, by its name */
    SiteReader(List<Cluster> clusters, Map<String, String> takenNames, ApprovalReader approvals) {
        this.clusters = clusters;
        this.takenNames = takenNames;
        this.approvals = approvals;
    }

    List<Site> read(Fields quiesce) {
        List<YamlValue> sites =
                quiesce.get("sites").map(at -> at.items("a list of sites")).orElse(List.of());
        clusters.stream()
                .map(Cluster::stack)
                .filter(stack -> !sites.isEmpty() && (stack.equals(Site.STACK) || stack.overlaps(Site.STACK)))
                .findFirst()
                .ifPresent(stack -> quiesce.reportFault(
                        "sites",
                        "sites beside the stack " + stack.id(),
                        "another word for that stack: the runbooks of sites begin with site-"));
        return sites.stream().map(this::site).toList();
    }

    private Site site(YamlValue at) {
        Fields fields = at.fields("name", "tiers", "schedule", "battery", "approval");
        String name = InventoryReader.name(fields, "site", takenNames);
        approvals.read(name, fields);
        String expected = "a list of tiers, such as [[apps], [ceph-east, ceph-west]]";
        Set<String> listed = new HashSet<>();
        List<List<String>> tiers = fields.require("tiers", expected).stream()
                .flatMap(all -> all.atLeastOneItem(expected).stream())
                .map(tier -> tier(tier, listed))
                .toList();
        Schedule schedule = new ScheduleReader(Optional.of(Site.STACK), List.of()).read(fields);
        if (schedule.state().isPresent()) {
            fields.reportFault(
                    "schedule", "state in the schedule of a site", "only readiness: each cluster has its own state");
        }
        return new Site(name, tiers, schedule, battery(fields));
    }

    /** Each tier must be a list, because {@code tiers: [a, b]} could mean one tier or two. */
    private List<String> tier(YamlValue at, Set<String> listed) {
        List<String> known = clusters.stream().map(Cluster::name).toList();
        List<String> tier = new ArrayList<>();
        for (YamlValue item : at.atLeastOneItem("a list of clusters, such as [ceph-east]")) {
            String hint = item.scalar()
                    .flatMap(word -> Names.nearest(word, known))
                    .map(" (did you mean %s?)"::formatted)
                    .orElse("");
            item.text("the name of a cluster" + hint, known::contains).ifPresent(name -> {
                if (!listed.add(name)) {
                    item.reportFault("each cluster once in a site");
                }
                tier.add(name);
            });
        }
        return tier;
    }

    /** Reads the battery time of a site or a cluster. */
    static Optional<Duration> battery(Fields fields) {
        return fields.requireIfPresent("battery", BATTERY)
                .flatMap(at -> at.read(
                        BATTERY,
                        text -> WrittenDuration.parse(text)
                                .filter(time -> time.toSeconds() >= 1 && time.compareTo(Duration.ofDays(1)) <= 0)));
    }
}
