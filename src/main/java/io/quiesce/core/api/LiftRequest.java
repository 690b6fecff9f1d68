package io.quiesce.core.api;

public record LiftRequest(String reason) {}
