package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;

@Schema(description = "Confirms that a request was accepted.")
public record Receipt(String run, String text) {}
