package io.quiesce.watch;

record RunCount(String runbook, String cluster, long number) {}
