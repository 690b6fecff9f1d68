package io.quiesce.automation.metrics;

/** How much is left of a cluster's running drains, summed for one unit such as "volumes". */
record DrainCount(String cluster, String unit, long number) {}
