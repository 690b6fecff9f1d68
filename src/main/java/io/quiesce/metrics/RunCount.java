package io.quiesce.metrics;

record RunCount(String runbook, String cluster, long number) {}
