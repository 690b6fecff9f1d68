package io.quiesce.runs.history;

record FlowCount(String id, long times) {}
