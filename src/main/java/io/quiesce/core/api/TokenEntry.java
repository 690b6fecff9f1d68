package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Schema(description = "A token, without its secret.")
public record TokenEntry(
        String id,
        String name,
        String owner,
        String issuedBy,
        Instant issuedAt,
        Instant expiresAt,

        @Schema(
                description =
                        "A token lapses when its owner is deleted, gets a new password, or joins or leaves the group serviceaccount.")
        State state,

        @Nullable String revokedBy) {

    public enum State {
        active,
        expired,
        revoked,
        lapsed
    }
}
