package io.quiesce.automation.metrics;

record RunCount(String runbook, String cluster, long number) {}
