package io.quiesce.openvstorage.steps.state;

import io.quiesce.openvstorage.node.ServiceUnit;
import io.quiesce.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.openvstorage.shutdown.Survey;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Surveyed;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of the survey before a shutdown, stored as the plan of the run.
 *
 * @param findings the findings that a person should read before approving
 * @param services the units that ran on each node, for the restart
 * @param roles the role of each node that was up
 * @param known the problems that existed before the shutdown, see {@link Survey#problemKeys}
 */
public record SurveyedShutdown(
        ShutdownPlan plan,
        List<Finding> findings,
        Map<String, List<String>> services,
        Map<String, String> roles,
        List<String> known)
        implements Surveyed.WithPlan {

    public SurveyedShutdown {
        findings = List.copyOf(findings);
        services = Map.copyOf(services);
        roles = Map.copyOf(roles);
        known = List.copyOf(known);
    }

    public static SurveyedShutdown of(ShutdownPlan plan, List<Finding> findings, Survey survey) {
        Map<String, List<String>> services = new TreeMap<>();
        Map<String, String> roles = new TreeMap<>();
        survey.facts().forEach((target, facts) -> {
            List<String> running = facts.services().stream()
                    .filter(ServiceUnit::running)
                    .map(ServiceUnit::name)
                    .sorted()
                    .toList();
            services.put(target.node(), running);
            facts.role().ifPresent(role -> roles.put(target.node(), role.word()));
        });
        return new SurveyedShutdown(plan, findings, services, roles, List.copyOf(survey.problemKeys()));
    }
}
