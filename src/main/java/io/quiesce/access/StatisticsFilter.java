package io.quiesce.access;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.authorization.Authorization;
import org.camunda.bpm.engine.authorization.ProcessDefinitionPermissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.webapp.impl.security.auth.AuthenticationUtil;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingResponseWrapper;

/**
 * Sets the counts in Camunda's statistics to 0 for users who may not view runs. Camunda shows the counts to every user
 * who may read a diagram. The lists stay, because Cockpit needs them to show the diagrams.
 */
public final class StatisticsFilter extends OncePerRequestFilter {

    private static final Pattern STATISTICS = Pattern.compile(".*/(process-definition/statistics|metrics(/.*)?)");
    private static final Pattern NUMBERS =
            Pattern.compile("\"(instances|failedJobs|incidents|incidentCount|result|value)\":\\d+");

    private final IdentityService identities;
    private final AuthorizationService authorizations;

    public StatisticsFilter(IdentityService identities, AuthorizationService authorizations) {
        this.identities = identities;
        this.authorizations = authorizations;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !STATISTICS.matcher(request.getRequestURI()).matches();
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (person(request).filter(this::mayView).isPresent()) {
            chain.doFilter(request, response);
            return;
        }
        ContentCachingResponseWrapper answer = new ContentCachingResponseWrapper(response);
        chain.doFilter(request, answer);
        String text = new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
        answer.resetBuffer();
        answer.getOutputStream()
                .write(NUMBERS.matcher(text).replaceAll("\"$1\":0").getBytes(StandardCharsets.UTF_8));
        answer.copyBodyToResponse();
    }

    private boolean mayView(Authentication person) {
        return authorizations.isUserAuthorized(
                person.getUserId(),
                Optional.ofNullable(person.getGroupIds()).orElse(List.of()),
                ProcessDefinitionPermissions.READ_INSTANCE,
                Resources.PROCESS_DEFINITION,
                Authorization.ANY);
    }

    /** The engine already knows a REST caller. For Camunda's pages it does not yet, so the session is read. */
    private Optional<Authentication> person(HttpServletRequest request) {
        Authentication now = identities.getCurrentAuthentication();
        if (now != null || request.getSession(false) == null) {
            return Optional.ofNullable(now);
        }
        return AuthenticationUtil.getAuthsFromSession(request.getSession(false)).getAuthentications().stream()
                .findFirst()
                .map(login -> new Authentication(login.getIdentityId(), login.getGroupIds()));
    }
}
