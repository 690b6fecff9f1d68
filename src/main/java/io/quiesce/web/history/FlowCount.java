package io.quiesce.web.history;

record FlowCount(String id, long times) {}
