package io.quiesce.api;

public record LiftRequest(String reason) {}
