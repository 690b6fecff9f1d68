package io.quiesce.web.visitor;

import io.quiesce.core.api.Routes;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.row.OwnPlanRuns;
import io.quiesce.run.row.RunRows;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Guards the routes that show runs or clusters; the front page and the audit log have their own privileges. An editor
 * is refused, except for reading below one of their own plan-only runs and for the routes listed here. A new route
 * within the paths for which this interceptor is registered therefore needs no check of its own, provided that one
 * below {@code /runs/{runId}} shows nothing but that run and its children.
 */
@Component
record RunAccess(IdentityService identity, OwnPlanRuns ownPlans, RunRows rows) implements HandlerInterceptor {

    /** These routes check access themselves: lists filter by the visitor, and starts apply the cluster's rules. */
    private static final Set<String> OPEN_TO_EDITORS = Set.of("/runs", "/runs.csv", Routes.RUNS, "/start/{key}");

    private static final Pattern BELOW_RUN = Pattern.compile("(%s)?/runs/\\{runId}(/.*)?".formatted(Routes.ROOT));

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        Visitor visitor = Visitor.of(identity);
        if (visitor.mayView() || !visitor.has(Privilege.PLAN_AS_EDITOR)) {
            visitor.require(Privilege.SEE_RUNS);
        } else if (!isOpenToEditor(request, visitor.person())) {
            throw RequestRefused.notAllowed(
                    Privilege.SEE_RUNS.refusal() + " Editors may read the plan-only runs that they started.");
        }
        return true;
    }

    private boolean isOpenToEditor(HttpServletRequest request, String editor) {
        String route = String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        if (OPEN_TO_EDITORS.contains(route)) {
            return true;
        }
        return Set.of("GET", "HEAD").contains(request.getMethod())
                && BELOW_RUN.matcher(route).matches()
                && request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                && variables.get("runId") instanceof String runId
                && isOwn(editor, runId);
    }

    /** The API accepts an abbreviated id and reveals all runs that match it, so each must be the editor's own. */
    private boolean isOwn(String editor, String runId) {
        List<String> meant = rows.idsShortenedTo(runId);
        return (meant.isEmpty() ? List.of(runId) : meant).stream().allMatch(id -> ownPlans.contains(editor, id));
    }
}
