package io.quiesce.access.http;

import io.quiesce.access.PasswordLogins;
import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.directory.LoginEvents;
import io.quiesce.access.directory.LoginEvents.Failure;
import io.quiesce.access.directory.LoginEvents.LoginMethod;
import io.quiesce.access.tokens.TokenUse;
import io.quiesce.access.tokens.Tokens;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditLog;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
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
 * Authenticates people by their passwords or sessions, and programs by their tokens.
 *
 * <p>After wrong passwords, the next attempt is delayed by some seconds, see {@code LoginThrottle}. A refusal does not say why.
 */
final class EngineLogin implements AuthenticationProvider {

    private final IdentityService identities;
    private final Tokens tokens;
    private final PasswordLogins passwords;
    private final DirectoryAccounts accounts;
    private final LoginEvents events;

    EngineLogin(
            IdentityService identities,
            Tokens tokens,
            PasswordLogins passwords,
            DirectoryAccounts accounts,
            LoginEvents events) {
        this.identities = identities;
        this.tokens = tokens;
        this.passwords = passwords;
        this.accounts = accounts;
        this.events = events;
    }

    /** A token that is unknown or has ended. */
    static final class TokenNotActiveException extends BadCredentialsException {

        private static final long serialVersionUID = 1L;

        TokenNotActiveException() {
            super("no active token");
        }
    }

    /** Returns the id of the user who logs in on our page. Never accepts a token, so a token opens no session. */
    Optional<String> passwordLogin(String typed, String password) {
        // the current user may be switching to an account that they have no permission to read
        identities.clearAuthentication();
        return passwords.logIn(LoginMethod.PAGE, typed, password);
    }

    /** Whether this is a directory account whose sessions and tokens are refused for lack of a confirmation. */
    boolean hasLapsed(String user) {
        return accounts.hasLapsed(user);
    }

    /** Authenticates a user who already has a session; empty if the login has since been deleted. */
    Optional<Authentication> sessionLogin(String user) {
        return identities.createUserQuery().userId(user).count() == 1
                ? Optional.of(authenticated(user))
                : Optional.empty();
    }

    /** Authenticates the owner of a token; empty unless the token is active. */
    Optional<Authentication> tokenLogin(String secret) {
        return tokenLogin(secret, owner -> true);
    }

    private Optional<Authentication> tokenLogin(String secret, Predicate<String> isExpected) {
        Optional<TokenUse> use = tokens.use(secret).filter(token -> isExpected.test(token.owner()));
        if (use.isEmpty() || accounts.pausesTokens(use.get().owner())) {
            Failure why = use.isEmpty() ? Failure.TOKEN_NOT_ACTIVE : Failure.NOT_CONFIRMED;
            events.failed(LoginMethod.TOKEN, tokens.ownerOf(secret).orElse(""), why);
            return Optional.empty();
        }
        AuditLog.nameToken(use.get().id(), use.get().name());
        events.succeeded(LoginMethod.TOKEN, use.get().owner());
        AbstractAuthenticationToken owner = authenticated(use.get().owner());
        owner.setDetails(use.get());
        return Optional.of(owner);
    }

    /** Takes a token in place of its owner's password too, for programs that know only Basic. */
    @Override
    public Authentication authenticate(Authentication attempt) {
        String typed = attempt.getName();
        String secret = Objects.toString(attempt.getCredentials(), "");
        if (Tokens.hasTokenFormat(secret)) {
            return tokenLogin(secret, typed::equalsIgnoreCase).orElseThrow(TokenNotActiveException::new);
        }
        try {
            return passwords
                    .logIn(LoginMethod.BASIC, typed, secret)
                    .map(this::authenticated)
                    .orElseThrow(() -> new BadCredentialsException("unknown login or wrong password"));
        } catch (RequestRefused refused) {
            throw new InternalAuthenticationServiceException(String.valueOf(refused.getMessage()), refused);
        }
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
