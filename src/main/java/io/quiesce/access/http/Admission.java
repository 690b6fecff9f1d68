package io.quiesce.access.http;

import io.quiesce.core.basics.Administrators;
import io.quiesce.core.refusal.RefusalBody;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.Group;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Limits the memory and threads that requests use together: each needs a free slot in its {@link Lane lanes}. It runs
 * after authentication, and before anything reads the body. Thread-safe.
 */
final class Admission extends OncePerRequestFilter {

    /**
     * How long a request waits for a further lane. It holds an ordinary slot meanwhile, so waiting requests cannot take
     * all threads.
     */
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);

    private static final String NOBODY = "";
    private static final String NO_DEPLOYER = "Only editors and administrators may deploy. The upload was not read.";

    private final Supplier<ProcessEngine> engine;
    private final Supplier<AuditLog> audit;
    private final Map<Lane, LaneSlots> lanes = new EnumMap<>(Lane.class);

    /** The beans are looked up when they are needed, because filters are created before the web server starts. */
    Admission(Supplier<ProcessEngine> engine, Supplier<AuditLog> audit) {
        this.engine = engine;
        this.audit = audit;
        for (Lane lane : Lane.values()) {
            lanes.put(lane, new LaneSlots(lane));
        }
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String caller = caller(request).orElse(NOBODY);
        List<Lane> needed = Lane.neededBy(request);
        if (needed.contains(Lane.UPLOAD) && caller.equals(NOBODY)) {
            RefusalBody.write(response, HttpStatus.UNAUTHORIZED, LoginEntryPoint.ENDED);
            return;
        }

        List<Lane> taken = new ArrayList<>();
        Runnable release = () -> taken.forEach(lane -> slots(lane).release(caller));
        try {
            if (needed.contains(Lane.UPLOAD)) {
                requireDeployer(caller);
            }
            for (Lane lane : needed) {
                slots(lane).take(caller, taken.isEmpty() ? Duration.ZERO : QUEUE_TIMEOUT);
                taken.add(lane);
            }
        } catch (RequestRefused refused) {
            release.run();
            RefusalBody.write(response, refused);
            return;
        }

        try {
            chain.doFilter(request, response);
        } finally {
            if (request.isAsyncStarted()) {
                request.getAsyncContext().addListener(new AtEnd(release));
            } else {
                release.run();
            }
        }
    }

    private LaneSlots slots(Lane lane) {
        return Objects.requireNonNull(lanes.get(lane));
    }

    /** Camunda's pages have their own login, which Spring Security does not know. */
    private Optional<String> caller(HttpServletRequest request) {
        return Optional.ofNullable(request.getRemoteUser())
                .or(() -> WebappSessionFilter.personIn(
                        request.getSession(false), engine.get().getName()));
    }

    /** The engine checks this too, but only after it has read the whole upload into memory. */
    private void requireDeployer(String caller) {
        List<String> groups = engine.get().getIdentityService().createGroupQuery().groupMember(caller).list().stream()
                .map(Group::getId)
                .toList();
        boolean mayDeploy = Administrators.isAdministrator(groups)
                || engine.get()
                        .getAuthorizationService()
                        .isUserAuthorized(caller, groups, Permissions.CREATE, Resources.DEPLOYMENT);
        if (!mayDeploy) {
            audit.get().recordAtOnce(AuditEvent.of(AuditKind.REFUSED, caller, "Was refused: " + NO_DEPLOYER));
            throw RequestRefused.notAllowed(NO_DEPLOYER);
        }
    }

    /** The container completes a stream also after a timeout or an error. */
    private record AtEnd(Runnable release) implements AsyncListener {

        @Override
        public void onComplete(AsyncEvent event) {
            release.run();
        }

        @Override
        public void onTimeout(AsyncEvent event) {}

        @Override
        public void onError(AsyncEvent event) {}

        @Override
        public void onStartAsync(AsyncEvent event) {
            event.getAsyncContext().addListener(this);
        }
    }
}
