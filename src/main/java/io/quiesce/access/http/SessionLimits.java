package io.quiesce.access.http;

import io.quiesce.access.directory.LoginEvents;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionBindingEvent;
import jakarta.servlet.http.HttpSessionBindingListener;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.web.filter.OncePerRequestFilter;

/** Bounds the number of sessions. Beyond a limit, the one that was unused for the longest time ends. Thread-safe. */
final class SessionLimits extends OncePerRequestFilter {

    /** For one login, or for one address without a login. */
    static final int MAX_PER_OWNER = 100;

    static final int MAX_WITHOUT_LOGIN = 2_000;

    /** Long enough to log in at a provider with a second factor. */
    static final Duration LIFETIME_WITHOUT_LOGIN = Duration.ofMinutes(10);

    private static final String PLACE = "quiesce.place";

    private final String engineName;
    private final Map<Owner, Set<SessionEntry>> places = new HashMap<>();
    private final Set<SessionEntry> withoutLogin = new LinkedHashSet<>();

    private record Owner(String name, boolean isLogin) {}

    /** A session's entry in the counts. The container unbinds it when the session ends. */
    private final class SessionEntry implements HttpSessionBindingListener {
        private final HttpSession session;
        private final Owner owner;

        SessionEntry(HttpSession session, Owner owner) {
            this.session = session;
            this.owner = owner;
        }

        @Override
        public void valueUnbound(HttpSessionBindingEvent event) {
            remove(this);
        }
    }

    SessionLimits(String engineName) {
        this.engineName = engineName;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        try {
            chain.doFilter(request, response);
        } finally {
            HttpSession session = request.getSession(false);
            try {
                if (session != null) {
                    use(session).ifPresent(oldest -> oldest.session.invalidate());
                }
            } catch (IllegalStateException ended) {
                // a parallel request has ended one of the two sessions
            }
        }
    }

    /** Marks the session as just used. Returns the entry to evict if a limit is exceeded. */
    private Optional<SessionEntry> use(HttpSession session) {
        Owner owner = WebappSessionFilter.personIn(session, engineName)
                .map(person -> new Owner(person, true))
                .orElseGet(() -> new Owner(LoginEvents.address(), false));
        SessionEntry sessionEntry =
                session.getAttribute(PLACE) instanceof SessionEntry known && known.owner.equals(owner)
                        ? known
                        : new SessionEntry(session, owner);
        if (!owner.isLogin()) {
            session.setMaxInactiveInterval((int) LIFETIME_WITHOUT_LOGIN.toSeconds());
        }
        if (session.getAttribute(PLACE) != sessionEntry) {
            session.setAttribute(PLACE, sessionEntry);
        }
        return makeNewest(sessionEntry);
    }

    private synchronized Optional<SessionEntry> makeNewest(SessionEntry sessionEntry) {
        remove(sessionEntry);
        Set<SessionEntry> own = places.computeIfAbsent(sessionEntry.owner, any -> new LinkedHashSet<>());
        own.add(sessionEntry);
        if (!sessionEntry.owner.isLogin()) {
            withoutLogin.add(sessionEntry);
        }
        Set<SessionEntry> crowded =
                own.size() > MAX_PER_OWNER ? own : withoutLogin.size() > MAX_WITHOUT_LOGIN ? withoutLogin : Set.of();
        Optional<SessionEntry> oldest = crowded.stream().findFirst();
        oldest.ifPresent(this::remove);
        return oldest;
    }

    private synchronized void remove(SessionEntry sessionEntry) {
        withoutLogin.remove(sessionEntry);
        places.computeIfPresent(sessionEntry.owner, (owner, own) -> {
            own.remove(sessionEntry);
            return own.isEmpty() ? null : own;
        });
    }
}
