package io.quiesce.access.tokens;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

/** Says with which token a request has logged in. It is kept as the details of the request's authentication. */
public record TokenUse(String id, String name, String owner) {

    /** Returns empty for a login by password or by session. */
    public static Optional<TokenUse> of(@Nullable Authentication login) {
        return login != null && login.getDetails() instanceof TokenUse use ? Optional.of(use) : Optional.empty();
    }
}
