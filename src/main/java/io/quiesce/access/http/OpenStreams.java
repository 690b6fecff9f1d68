package io.quiesce.access.http;

import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.tokens.TokenUse;
import io.quiesce.access.tokens.Tokens;
import jakarta.servlet.AsyncContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.Group;
import org.camunda.bpm.engine.identity.User;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Closes long-lived responses, such as a run's event stream, when the user's groups or password change, or when
 * their token ends or their directory account lapses. The browser reconnects and is checked again. Thread-safe.
 */
@Component
final class OpenStreams {

    private static final Logger log = LoggerFactory.getLogger(OpenStreams.class);

    private final IdentityService identities;
    private final Tokens tokens;
    private final DirectoryAccounts accounts;
    private final Map<AsyncContext, Opener> streams = new ConcurrentHashMap<>();

    OpenStreams(IdentityService identities, Tokens tokens, DirectoryAccounts accounts) {
        this.accounts = accounts;
        this.identities = identities;
        this.tokens = tokens;
    }

    private record LoginSnapshot(String person, @Nullable String passwordHash, Set<String> groups, boolean lapsed) {}

    private record Opener(LoginSnapshot login, Optional<TokenUse> token) {}

    void watch(AsyncContext stream, String person, Optional<TokenUse> token) {
        streams.put(stream, new Opener(snapshot(person), token));
    }

    @Scheduled(fixedDelay = 2000)
    void poll() {
        try {
            endOutdated();
        } catch (RuntimeException e) {
            log.debug("the rights could not be read from the database; the next poll tries again", e);
        }
    }

    private void endOutdated() {
        Map<String, LoginSnapshot> now = streams.values().stream()
                .map(opener -> opener.login().person())
                .distinct()
                .collect(Collectors.toMap(person -> person, this::snapshot));
        streams.forEach((stream, opener) -> {
            LoginSnapshot then = opener.login();
            if (isOver(stream)) {
                streams.remove(stream);
            } else if (!then.equals(now.getOrDefault(then.person(), then))
                    || !opener.token().map(tokens::isActive).orElse(true)) {
                streams.remove(stream);
                stream.complete();
            }
        });
    }

    private static boolean isOver(AsyncContext stream) {
        try {
            stream.getRequest();
            return false;
        } catch (IllegalStateException over) {
            return true;
        }
    }

    private LoginSnapshot snapshot(String person) {
        User user = identities.createUserQuery().userId(person).singleResult();
        Set<String> groups = identities.createGroupQuery().groupMember(person).list().stream()
                .map(Group::getId)
                .collect(Collectors.toSet());
        return new LoginSnapshot(person, user == null ? null : user.getPassword(), groups, accounts.hasLapsed(person));
    }
}
