package io.quiesce.runs;

record FlowCount(String id, long times) {}
