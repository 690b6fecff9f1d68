package io.quiesce.watch;

/** @param unit such as "volumes" */
record DrainCount(String cluster, String unit, long number) {}
