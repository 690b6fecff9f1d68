package io.quiesce.core.api;

public record AbortRequest(String reason) {}
