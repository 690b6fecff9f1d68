package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;

public record IssuedToken(
        TokenEntry token,
        @Schema(description = "Shown only this once.") String secret) {

    @Override
    public String toString() {
        return "IssuedToken[token=%s, secret=****]".formatted(token);
    }
}
