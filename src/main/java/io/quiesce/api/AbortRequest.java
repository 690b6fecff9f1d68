package io.quiesce.api;

public record AbortRequest(String reason) {}
