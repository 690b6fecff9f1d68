package io.quiesce.access.directory;

import io.quiesce.access.directory.OidcException.Reason;
import io.quiesce.access.directory.RefreshTokens.Row;
import io.quiesce.core.basics.DaemonThreads;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;

/**
 * Periodically confirms each person with the provider, using their refresh token. Any engine may do so.
 *
 * <p>Only a valid answer renews an account. After any failure, the account lapses by itself.
 */
final class Confirmations implements AutoCloseable {

    /** How long an engine reserves a token for refreshing. Exceeds the timeouts of one refresh. */
    private static final Duration RESERVED = Duration.ofMinutes(1);

    private static final int POLLS_PER_INTERVAL = 10;

    private static final Logger log = LoggerFactory.getLogger(Confirmations.class);

    private final OidcSettings settings;
    private final SsoSettings sso;
    private final OidcProvider provider;
    private final RefreshTokens tokens;
    private final DirectoryAccounts accounts;
    private final Clock clock;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("oidc"));

    /** The last failure for each subject, so that it is logged once. Only the thread uses it. */
    private final Map<String, String> logged = new HashMap<>();

    Confirmations(
            OidcSettings settings,
            SsoSettings sso,
            OidcProvider provider,
            RefreshTokens tokens,
            DirectoryAccounts accounts,
            Clock clock) {
        this.settings = settings;
        this.sso = sso;
        this.provider = provider;
        this.tokens = tokens;
        this.accounts = accounts;
        this.clock = clock;
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        // so that the log names a wrong setting before somebody tries to log in
        thread.execute(() -> guarded(provider::clientSecret));
        long pause = sso.confirmEvery().toMillis() / POLLS_PER_INTERVAL;
        var unused = thread.scheduleWithFixedDelay(() -> guarded(this::confirmDue), 0, pause, TimeUnit.MILLISECONDS);
    }

    /** Lets a refresh finish, since the provider may have replaced the token already. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            thread.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Keeps the refresh token of a login. */
    void saveRefreshToken(String subject, String refreshToken) {
        tokens.save(tokens.encrypt(subject, refreshToken, provider.clientSecret()), next());
    }

    private static void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            // Discovery logs an outage of the provider, and the engine's heartbeat one of the database
            log.debug("no confirmations in this round", e);
        }
    }

    private void confirmDue() {
        List<Row> due = tokens.findDue(clock.instant());
        Set<String> known = due.isEmpty() ? Set.of() : Set.copyOf(accounts.subjects(settings.issuer()));
        for (Row row : due) {
            if (thread.isShutdown()) {
                return;
            }
            if (!known.contains(row.subject())) {
                tokens.delete(row);
                continue;
            }
            String clientSecret = provider.clientSecret();
            if (tokens.claim(row, clock.instant(), clock.instant().plus(RESERVED))) {
                confirmOrLog(row, clientSecret);
            }
        }
    }

    private void confirmOrLog(Row row, String clientSecret) {
        try {
            confirm(row, clientSecret);
            logged.remove(row.subject());
        } catch (RuntimeException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(logged.put(row.subject(), why))) {
                log.warn("OpenID Connect cannot confirm the subject {}: {}", row.subject(), why);
            }
            tokens.replace(row, row, next());
        }
    }

    private void confirm(Row row, String clientSecret) {
        String token = tokens.decrypt(row, clientSecret)
                .orElseThrow(() -> new OidcException(
                        Reason.PROVIDER_UNAVAILABLE, "the client secret has changed since the person's last login"));
        Instant asked = clock.instant();
        Optional<OAuth2AccessTokenResponse> answer = provider.refresh(token);
        if (answer.isEmpty()) {
            if (tokens.delete(row)) {
                accounts.suspend(settings.issuer(), row.subject());
                log.info("The provider has ended the refresh token of the subject {}", row.subject());
            }
            return;
        }
        // store it before anything else can fail: the old token may be void now
        String current = Optional.ofNullable(answer.get().getRefreshToken())
                .map(OAuth2RefreshToken::getTokenValue)
                .orElse(token);
        Row renewed = tokens.encrypt(row.subject(), current, clientSecret);
        if (tokens.replace(row, renewed, next())) {
            Claims claims = provider.claims(row.subject(), answer.get());
            if (claims.omitsGroups(settings.groupsClaim())) {
                throw new OidcException(
                        Reason.INVALID_RESPONSE,
                        "the provider omits the groups because there are too many; map app roles instead");
            }
            DirectoryPerson person = claims.person(settings, sso);
            accounts.confirm(person, asked);
            if (person.groups().isEmpty()) {
                tokens.delete(renewed);
            }
        }
    }

    private Instant next() {
        return clock.instant().plus(sso.confirmEvery());
    }
}
