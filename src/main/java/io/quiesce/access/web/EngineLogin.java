package io.quiesce.access.web;

import io.quiesce.access.TooManyLogins;
import io.quiesce.access.tokens.Tokens;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.Group;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.InternalAuthenticationServiceException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;

/**
 * Authenticates people against the engine's own logins, and programs by their tokens.
 *
 * <p>After wrong passwords, the next attempt is delayed by some seconds, see {@code LoginThrottle}. A refusal does not say why.
 */
final class EngineLogin implements AuthenticationProvider {

    private final IdentityService identities;
    private final Tokens tokens;

    EngineLogin(IdentityService identities, Tokens tokens) {
        this.identities = identities;
        this.tokens = tokens;
    }

    /** A token that is unknown or has ended. */
    static final class TokenNotActive extends BadCredentialsException {

        private static final long serialVersionUID = 1L;

        TokenNotActive() {
            super("no active token");
        }
    }

    /** Never accepts a token, so a token opens no session. */
    boolean accepts(String user, String password) {
        return !user.isEmpty() && !password.isEmpty() && identities.checkPassword(user, password);
    }

    /** Authenticates a user who already has a session; empty if the login has since been deleted. */
    Optional<Authentication> sessionLogin(String user) {
        return identities.createUserQuery().userId(user).count() == 1
                ? Optional.of(authenticated(user))
                : Optional.empty();
    }

    /** Authenticates the owner of a token; empty unless the token is active. */
    Optional<Authentication> tokenLogin(String secret) {
        return tokens.use(secret).map(use -> {
            AbstractAuthenticationToken owner = authenticated(use.owner());
            owner.setDetails(use);
            return owner;
        });
    }

    /** Takes a token in place of its owner's password too, for programs that know only Basic. */
    @Override
    public Authentication authenticate(Authentication attempt) {
        String user = attempt.getName();
        if (attempt.getCredentials() instanceof String secret && Tokens.looksLikeOne(secret)) {
            return tokenLogin(secret)
                    .filter(owner -> owner.getName().equals(user))
                    .orElseThrow(TokenNotActive::new);
        }
        try {
            if (!(attempt.getCredentials() instanceof String password) || !accepts(user, password)) {
                throw new BadCredentialsException("unknown login or wrong password");
            }
        } catch (TooManyLogins busy) {
            throw new InternalAuthenticationServiceException(TooManyLogins.SENTENCE, busy);
        }
        return authenticated(user);
    }

    @Override
    public boolean supports(Class<?> attempt) {
        return UsernamePasswordAuthenticationToken.class.isAssignableFrom(attempt);
    }

    private AbstractAuthenticationToken authenticated(String user) {
        List<String> groups = identities.createGroupQuery().groupMember(user).list().stream()
                .map(Group::getId)
                .toList();
        return UsernamePasswordAuthenticationToken.authenticated(
                user, null, AuthorityUtils.createAuthorityList(groups));
    }
}
