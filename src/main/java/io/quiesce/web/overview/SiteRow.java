package io.quiesce.web.overview;

import io.quiesce.inventory.Site;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.StartableRunbook;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A site as the front page shows it. It has no state and no hosts of its own.
 *
 * @param use null if no run holds the site
 * @param next the id of the runbook that should follow its last run; empty if none should
 */
record SiteRow(Site site, @Nullable ClusterLockHolder use, Activity activity, StartMenu menu, String next) {

    static SiteRow of(
            Site site, ClusterNow now, List<ClusterNow> clusters, List<StartableRunbook> runbooks, PageTime time) {
        List<ClusterNow> members = clusters.stream()
                .filter(each -> site.clusters().contains(each.name()))
                .toList();
        String next = now.end()
                .filter(any -> members.stream().anyMatch(ClusterNow::lastLeftWork))
                .flatMap(RunbookEnd::next)
                .orElse("");
        return new SiteRow(
                site,
                now.use(),
                Activity.ofSite(now, members, runbooks, time),
                StartMenu.of(now, runbooks, time.now()),
                next);
    }
}
