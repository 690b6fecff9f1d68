package io.quiesce.runs.overview;

import io.quiesce.inventory.Site;

/**
 * A site as the front page shows it.
 *
 * @param row its run, its readiness and its runbooks; a site has no state and no hosts of its own
 */
record SiteRow(Site site, ClusterRow row) {}
